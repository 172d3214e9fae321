package dev.trimaran.server.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;

/**
 * Stops reading from a connection while its requests are unanswered, so that a client that sends
 * faster than it is served fills its own memory. This handler precedes the codec, which asks for
 * more bytes by itself when it has part of a request. It runs on the connection's event loop.
 *
 * <p>Only a read reveals that a client has disconnected, except with epoll. So reading continues
 * during a request that may last indefinitely (a watch, a lock), until another request arrives.
 */
final class HttpBackpressure extends ChannelDuplexHandler {

  /** Requests without a response. */
  private int open;

  private boolean newestMayLast;
  private boolean discarding;

  /**
   * @param mayLast whether the request may stay open for as long as its client is connected
   */
  void begun(ChannelHandlerContext ctx, boolean mayLast) {
    open++;
    newestMayLast = mayLast;
    update(ctx);
  }

  void answered(ChannelHandlerContext ctx) {
    open--;
    update(ctx);
  }

  /** The current response is the last of this connection: reads only to notice a disconnect. */
  void discardInput(ChannelHandlerContext ctx) {
    discarding = true;
    update(ctx);
  }

  private boolean reading() {
    return discarding || open == 0 || (open == 1 && newestMayLast);
  }

  private void update(ChannelHandlerContext ctx) {
    ctx.channel().config().setAutoRead(reading());
  }

  @Override
  public void read(ChannelHandlerContext ctx) {
    if (reading()) {
      ctx.read();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    if (discarding) {
      ReferenceCountUtil.release(bytes);
    } else {
      ctx.fireChannelRead(bytes);
    }
  }
}
