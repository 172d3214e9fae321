package dev.trimaran.io.net;

import dev.trimaran.base.Durations;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.tls.TlsSession;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection. Both sides exchange a {@link Hello} as a handshake before they send frames.
 * An inbound connection may instead carry one {@link Inquiry} and its answer.
 *
 * <p>With TLS, all of that happens inside the TLS session. The acceptor recognizes TLS by the first
 * byte, which is zero in clear text because a {@code Hello} is short.
 */
final class Connection extends ChannelInboundHandlerAdapter {

  private enum State {
    /** An inbound connection has sent nothing, so it may still start TLS. */
    AWAITING_FIRST_BYTE,
    AWAITING_HELLO,
    /** The other side has sent a {@code Hello}, and the connection is about to be closed. */
    CLOSING,
    ESTABLISHED
  }

  private final TcpNetwork network;
  private final FrameReader reader = new FrameReader(Hello.MAX_BYTES);

  /** The peer to which this node connected, or null for an inbound connection. */
  private final @Nullable Peer dialed;

  private State state;

  /** The peer. Not null exactly in the state ESTABLISHED. */
  private @Nullable Peer peer;

  /** The TLS layer, or null for clear text. */
  private @Nullable TlsSession session;

  Connection(TcpNetwork network, @Nullable Peer dialed, @Nullable TlsSession session) {
    this.network = network;
    this.dialed = dialed;
    this.session = session;
    this.state = dialed == null ? State.AWAITING_FIRST_BYTE : State.AWAITING_HELLO;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (dialed != null) {
      send(context, network.hello(dialed.id, "").encode());
    }
    Future<?> deadline =
        context
            .executor()
            .schedule(
                () -> closeUnlessEstablished(context),
                Durations.nanos(network.handshakeTimeout()),
                TimeUnit.NANOSECONDS);
    context.channel().closeFuture().addListener(_ -> deadline.cancel(false));
  }

  private void closeUnlessEstablished(ChannelHandlerContext context) {
    if (state != State.ESTABLISHED) {
      if (session != null) {
        session.recordFailure(new SocketTimeoutException("the handshake timed out"));
      }
      context.close();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
    ByteBuf bytes = (ByteBuf) message;
    if (peer != null) {
      peer.dataReceived();
    } else if (state == State.AWAITING_FIRST_BYTE && bytes.isReadable()) {
      state = State.AWAITING_HELLO;
      int first = bytes.getUnsignedByte(bytes.readerIndex());
      if (first != 0 && Tls.startsTls(first)) {
        startTls(context, bytes);
        return;
      }
    }
    try {
      for (ByteBuffer frame = next(bytes); frame != null; frame = next(bytes)) {
        Peer from = peer;
        if (from == null) {
          handleHandshake(context, Hello.decode(frame));
        } else if (!Hello.isKeepalive(frame)) {
          network.received(from.id, frame);
        }
      }
    } finally {
      bytes.release();
    }
  }

  private @Nullable ByteBuffer next(ByteBuf bytes) throws ProtocolException {
    return state == State.CLOSING ? null : reader.next(bytes);
  }

  /** Puts the TLS layer in front of this handler, and passes it the bytes that have arrived. */
  private void startTls(ChannelHandlerContext context, ByteBuf bytes) throws ProtocolException {
    Tls tls = network.tls();
    if (tls == null) {
      bytes.release();
      throw new ProtocolException(
          "the other side uses TLS, but this node has no peer certificate; enable TLS between nodes"
              + " on all nodes or on none, or if it is a client, connect it to a client port");
    }
    session = TlsSession.accept(network.tlsWarnings(), tls, context.channel());
    context.pipeline().fireChannelRead(bytes);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    TlsSession failed = state == State.AWAITING_HELLO && network.open() ? session : null;
    if (failed != null) {
      failed.reportFailure();
    }
    if (peer != null) {
      peer.disconnected(context.channel());
    } else if (dialed != null && failed != null) {
      dialed.tlsFailed();
    } else if (dialed != null) {
      dialed.dialFailed();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
    // Netty wraps the errors of the TLS layer.
    Throwable cause =
        session != null && thrown.getCause() instanceof IOException wrapped ? wrapped : thrown;
    if (cause instanceof ProtocolException) {
      state = state == State.AWAITING_HELLO ? State.CLOSING : state;
      network.logRejection(context.channel().remoteAddress() + ": " + cause.getMessage());
    } else if (session != null && state == State.AWAITING_HELLO) {
      session.recordFailure(thrown);
    } else if (cause instanceof IOException) {
      network.log().debug("connection to {} lost: {}", peerName(), cause.getMessage());
    } else {
      network
          .log()
          .error("closing the connection to {} after an internal error", peerName(), cause);
    }
    context.close();
  }

  /** Handles the first frame. Unless that establishes the connection, it is closed. */
  private void handleHandshake(ChannelHandlerContext context, Hello hello) {
    state = State.CLOSING;
    if (session != null && !session.register()) {
      return;
    }
    if (dialed != null) {
      handleResponse(context, hello, dialed);
    } else if (session == null && !network.allowsClearText()) {
      rejectClearText(context);
    } else if (hello.version() == Inquiry.VERSION) {
      answerInquiry(context, hello);
    } else {
      handleRequest(context, hello);
    }
  }

  /** The response has no IDs, because the other side has not authenticated. */
  private void rejectClearText(ChannelHandlerContext context) {
    Tls tls = Objects.requireNonNull(network.tls());
    if (tls.recordFailure(Tls.CLEAR_TEXT_RECEIVED)) {
      network.warn(context.channel().remoteAddress() + " was rejected: " + Tls.CLEAR_TEXT_RECEIVED);
    }
    Hello response = new Hello(Hello.VERSION, 0, Hello.ANYONE, Hello.ANYONE, Hello.TLS_REQUIRED);
    send(context, response.encode()).addListener(ChannelFutureListener.CLOSE);
  }

  private void handleRequest(ChannelHandlerContext context, Hello hello) {
    String refusal = refusal(hello);
    ChannelFuture sent = send(context, network.hello(hello.from(), refusal).encode());
    if (refusal.isEmpty()) {
      establish(context, network.getOrCreatePeer(hello.from()));
    } else {
      logRejection(
          context.channel().remoteAddress() + " (node " + hello.from() + ") was rejected: ",
          refusal);
      sent.addListener(ChannelFutureListener.CLOSE);
    }
  }

  private void handleResponse(ChannelHandlerContext context, Hello hello, Peer expected) {
    String refusal = hello.refusalBy(network.self(), network.clusterId());
    if (hello.refusal().equals(Hello.REMOVED) && refusal.isEmpty()) {
      network.reportRemoval(hello.from());
    } else if (!hello.refusal().isEmpty()) {
      logRejection("node " + expected.id + " rejected the connection: ", hello.refusal());
    } else if (!refusal.isEmpty()) {
      logRejection(context.channel().remoteAddress() + " was rejected: ", refusal);
    } else if (!hello.from().equals(expected.id)) {
      logRejection(
          context.channel().remoteAddress() + " was rejected: ",
          "node " + hello.from() + " responded at the address of node " + expected.id);
    } else {
      establish(context, expected);
      return;
    }
    context.close();
  }

  private void establish(ChannelHandlerContext context, Peer connectedPeer) {
    state = State.ESTABLISHED;
    peer = connectedPeer;
    network.established(context.channel(), session != null);
    reader.maxBytes(network.limits().maxFrameBytes());
    connectedPeer.connected(context.channel(), dialed != null, session != null);
  }

  /** Returns the reason to reject an inbound connection, or an empty string to accept it. */
  private String refusal(Hello hello) {
    // A removed node may dial an address that now belongs to another member, so its removal is
    // checked before the recipient's ID.
    if (hello.clusterId() == network.clusterId() && network.isRemoved(hello.from())) {
      return Hello.REMOVED;
    }
    String refusal = hello.refusalBy(network.self(), network.clusterId());
    return refusal.isEmpty() ? network.refusalOf(hello.from()) : refusal;
  }

  private void logRejection(String prefix, String refusal) {
    if (refusal.equals(Hello.ALREADY_CONNECTED)) {
      network.log().debug("node {}: {}{}", network.self(), prefix, refusal);
    } else {
      network.logRejection(prefix + refusal);
    }
  }

  private void answerInquiry(ChannelHandlerContext context, Hello inquiry) {
    ByteBuffer answer = network.answer(inquiry.refusal());
    String refusal = answer == null ? Hello.NO_INQUIRIES : "";
    ChannelFuture sent = send(context, network.hello(inquiry.from(), refusal).encode());
    (answer == null ? sent : send(context, answer)).addListener(ChannelFutureListener.CLOSE);
  }

  private ChannelFuture send(ChannelHandlerContext context, ByteBuffer payload) {
    ByteBuf bytes = context.alloc().ioBuffer(payload.remaining() + FrameReader.HEADER_BYTES);
    new FrameWriter().write(bytes, payload.remaining(), payload);
    return context.writeAndFlush(bytes);
  }

  private String peerName() {
    Peer knownPeer = peer != null ? peer : dialed;
    return knownPeer == null ? "an unidentified peer" : knownPeer.id.toString();
  }
}
