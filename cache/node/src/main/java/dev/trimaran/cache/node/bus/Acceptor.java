package dev.trimaran.cache.node.bus;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.tls.TlsSession;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** The receiving end of a connection. It authenticates the dialer and then passes its frames on. */
final class Acceptor extends BusFrames {

  private Handshake handshake;

  /** Whether the dialer has sent nothing yet, so that it may still start TLS. */
  private boolean awaitsFirstByte = true;

  /** The bus address of the dialer, once it has authenticated. */
  private String from = "";

  private boolean sendsReceipts;
  private boolean isReceiptScheduled;

  Acceptor(TcpBus bus) {
    super(bus);
    handshake = new Handshake(bus.identity.secret());
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    send(context.channel(), handshake.challenge());
    startDeadline(context);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (awaitsFirstByte && message instanceof ByteBuf bytes && bytes.isReadable()) {
      awaitsFirstByte = false;
      int first = bytes.getUnsignedByte(bytes.readerIndex()); // Zero for a short frame.
      if (first != 0 && Tls.startsTls(first)) {
        acceptTls(context, bytes);
        return;
      }
    }
    super.channelRead(context, message);
    if (sendsReceipts && !isReceiptScheduled) {
      isReceiptScheduled = true;
      Runnable confirm =
          () -> {
            isReceiptScheduled = false;
            sendReceipt(context);
          };
      context.executor().schedule(confirm, bus.receiptDelayMs(), TimeUnit.MILLISECONDS);
    }
  }

  private static void sendReceipt(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      send(context.channel(), RECEIPT);
    }
  }

  /** Puts the TLS layer in front of this handler, and passes it the bytes that have arrived. */
  private void acceptTls(ChannelHandlerContext context, ByteBuf bytes) {
    if (bus.tls == null) {
      bytes.release();
      bus.warn(
          TcpBus.Warning.TLS_MISMATCH,
          "rejected the node at "
              + context.channel().remoteAddress()
              + ": it uses TLS, but this node has no peer certificate; enable TLS between nodes on"
              + " all nodes or on none, or if it is a client, connect it to a client port");
      close(context);
      return;
    }
    handshake = new Handshake(bus.identity.secret());
    TlsSession accepted = TlsSession.accept(bus.tlsWarnings(), bus.tls, context.channel());
    useTls(accepted);
    accepted.onHandshake(() -> send(context.channel(), handshake.challenge()));
    context.pipeline().fireChannelRead(bytes);
  }

  @Override
  void received(ChannelHandlerContext context, byte[] frame) {
    if (authenticated && !sendsReceipts && Arrays.equals(frame, RECEIPT)) {
      sendsReceipts = true;
      sendReceipt(context);
    } else if (authenticated) {
      bus.receiver.received(from, frame);
    } else if (!Handshake.isAnswer(frame)) {
      close(context); // The frame is not from a node, and is not worth a warning.
    } else if (!hasTls() && !bus.allowsClearText()) {
      bus.reportClearText(context.channel());
      reject(context, Handshake.tlsRequired());
    } else {
      verify(context, frame);
    }
  }

  @Override
  void invalidLength(ChannelHandlerContext context, int length) {
    if (authenticated) {
      super.invalidLength(context, length);
    } else {
      bus.warn(
          TcpBus.Warning.NOT_A_NODE,
          "rejected "
              + context.channel().remoteAddress()
              + ": it does not speak the protocol between cache nodes; Redis and HTTP clients must"
              + " use a client port, not the bus port");
    }
  }

  private void verify(ChannelHandlerContext context, byte[] answer) {
    String address = handshake.verify(answer);
    if (address == null) {
      bus.warn(
          TcpBus.Warning.PEER_REJECTED,
          "rejected the node at "
              + context.channel().remoteAddress()
              + ": it has a different cluster secret");
      reject(context, Handshake.rejection());
      return;
    }
    from = address;
    markAuthenticated(context);
    send(context.channel(), handshake.welcome());
  }

  private void reject(ChannelHandlerContext context, byte[] reason) {
    send(context.channel(), reason);
    close(context);
  }
}
