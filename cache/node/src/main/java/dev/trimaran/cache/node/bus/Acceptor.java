package dev.trimaran.cache.node.bus;

import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.TimeUnit;

/** The receiving end of a connection. It authenticates the dialer and then passes its frames on. */
final class Acceptor extends BusFrames {

  private final Handshake handshake;

  /** The bus address of the dialer, once it has authenticated. */
  private String from = "";

  Acceptor(TcpBus bus) {
    super(bus);
    handshake = new Handshake(bus.identity.secret());
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    send(context.channel(), handshake.challenge());
    context
        .executor()
        .schedule(
            () -> closeIfUnauthenticated(context), TcpBus.STALL_TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  private void closeIfUnauthenticated(ChannelHandlerContext context) {
    if (!authenticated) {
      context.close();
    }
  }

  @Override
  void received(ChannelHandlerContext context, byte[] frame) {
    if (authenticated) {
      bus.receiver.received(from, frame);
      return;
    }
    String address = handshake.verify(frame);
    if (address == null) {
      if (Handshake.isAnswer(
          frame)) { // Anything else is not from a node, and is not worth a warning.
        bus.warn(
            TcpBus.Warning.PEER_REJECTED,
            "rejected the node at "
                + context.channel().remoteAddress()
                + ": it has a different cluster secret");
        send(context.channel(), Handshake.rejection());
      }
      context.close();
      return;
    }
    from = address;
    authenticated = true;
    send(context.channel(), handshake.welcome());
  }
}
