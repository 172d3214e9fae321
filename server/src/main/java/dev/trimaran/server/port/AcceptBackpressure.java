package dev.trimaran.server.port;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;

/**
 * Stops accepting while many new connections wait for their event loops. Only the event loop checks
 * the limit of open files, so a burst could otherwise use the descriptors that the node reserves.
 */
final class AcceptBackpressure extends ChannelInboundHandlerAdapter {

  private static final int MAX_PENDING = 48;

  private int pending;

  /** Returns a factory of listening sockets that have this handler. */
  static ChannelFactory<ServerChannel> listeners(Class<? extends ServerChannel> type) {
    var factory = new ReflectiveChannelFactory<ServerChannel>(type);
    return () -> {
      ServerChannel listener = factory.newChannel();
      listener.pipeline().addLast(new AcceptBackpressure());
      return listener;
    };
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object accepted) {
    ctx.fireChannelRead(accepted);
    EventLoop loop = ((Channel) accepted).eventLoop();
    if (!loop.isShuttingDown()) {
      pending++;
      if (pending == MAX_PENDING) {
        ctx.channel().config().setAutoRead(false);
      }
      // This task follows the connection's registration, which admits or closes it.
      loop.execute(() -> {
        if (!ctx.executor().isShuttingDown()) {
          ctx.executor().execute(() -> registered(ctx));
        }
      });
    }
  }

  private void registered(ChannelHandlerContext ctx) {
    if (pending == MAX_PENDING) {
      ctx.channel().config().setAutoRead(true);
    }
    pending--;
  }
}
