package dev.trimaran.io.net;

import dev.trimaran.base.Durations;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection. Both sides exchange a {@link Hello} as a handshake before they send frames.
 * An inbound connection may instead carry one {@link Inquiry} and its answer.
 */
final class Connection extends ChannelInboundHandlerAdapter {

  private final TcpNetwork network;
  private final FrameReader reader = new FrameReader(Hello.MAX_BYTES);

  /** The peer to which this node connected, or null for an inbound connection. */
  private final @Nullable Peer dialed;

  /** The peer, or null until the handshake has succeeded. */
  private @Nullable Peer peer;

  Connection(TcpNetwork network, @Nullable Peer dialed) {
    this.network = network;
    this.dialed = dialed;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (dialed != null) {
      send(context, network.hello(dialed.id, "").encode());
    }
    long limit = Durations.nanos(network.limits().connectTimeout());
    context
        .executor()
        .schedule(
            () -> {
              if (peer == null) {
                context.close();
              }
            },
            limit,
            TimeUnit.NANOSECONDS);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
    ByteBuf bytes = (ByteBuf) message;
    if (peer != null) {
      peer.dataReceived();
    }
    try {
      for (ByteBuffer frame = reader.next(bytes); frame != null; frame = reader.next(bytes)) {
        Peer from = peer;
        if (from != null && Hello.isKeepalive(frame)) {
          from.sendsKeepalives();
        } else if (from != null) {
          network.received(from.id, frame);
        } else if (!handleHandshake(context, Hello.decode(frame))) {
          return;
        }
      }
    } finally {
      bytes.release();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (peer != null) {
      peer.disconnected(context.channel());
    } else if (dialed != null) {
      dialed.dialFailed();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof ProtocolException) {
      network.logRejection(context.channel().remoteAddress() + ": " + cause.getMessage());
    } else if (cause instanceof IOException) {
      network.log().debug("connection to {} lost: {}", peerName(), cause.getMessage());
    } else {
      network
          .log()
          .error("closing the connection to {} after an internal error", peerName(), cause);
    }
    context.close();
  }

  /** Handles the first frame, and returns whether more frames may follow. */
  private boolean handleHandshake(ChannelHandlerContext context, Hello hello) {
    if (dialed != null) {
      return handleResponse(context, hello, dialed);
    }
    if (hello.version() == Inquiry.VERSION) {
      answerInquiry(context, hello);
      return false;
    }
    String refusal = refusal(hello);
    if (!refusal.isEmpty()) {
      logRejection(
          context.channel().remoteAddress() + " (node " + hello.from() + ") was rejected: ",
          refusal);
      send(context, network.hello(hello.from(), refusal).encode())
          .addListener(ChannelFutureListener.CLOSE);
      return false;
    }
    send(context, network.hello(hello.from(), "").encode());
    establish(context, network.getOrCreatePeer(hello.from()));
    return true;
  }

  private boolean handleResponse(ChannelHandlerContext context, Hello hello, Peer expected) {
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
      return true;
    }
    context.close();
    return false;
  }

  private void establish(ChannelHandlerContext context, Peer connectedPeer) {
    peer = connectedPeer;
    reader.maxBytes(network.limits().maxFrameBytes());
    connectedPeer.connected(context.channel(), dialed != null);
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
    if (Hello.isRoutine(refusal)) {
      network.log().debug("node {}: {}{}", network.self(), prefix, refusal);
    } else {
      network.logRejection(prefix + refusal);
    }
  }

  private void answerInquiry(ChannelHandlerContext context, Hello inquiry) {
    ByteBuffer answer = network.answer(inquiry.refusal());
    String refusal = answer == null ? "this node does not answer inquiries" : "";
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
