package dev.trimaran.cache.node.bus;

import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.TimeUnit;

/** The receiving end of a connection. */
final class Acceptor extends BusFrames {

  private final TcpBus bus;
  private final Handshake handshake;
  private String from = "";

  Acceptor(TcpBus bus) {
    this.bus = bus;
    handshake = new Handshake(bus.identity.secret());
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    send(context.channel(), handshake.challenge());
    context
        .executor()
        .schedule(() -> closeUnproved(context), TcpBus.PATIENCE_MS, TimeUnit.MILLISECONDS);
  }

  private void closeUnproved(ChannelHandlerContext context) {
    if (!proved) {
      context.close();
    }
  }

  @Override
  void received(ChannelHandlerContext context, byte[] frame) {
    if (proved) {
      bus.receiver.received(from, frame);
      return;
    }
    String address = handshake.check(frame);
    if (address == null) {
      bus.warn(
          "rejected the node at "
              + context.channel().remoteAddress()
              + ": it has a different cluster secret");
      context.close();
      return;
    }
    from = address;
    proved = true;
    send(context.channel(), handshake.welcome());
  }
}
