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
      send(context, network.hello(dialed.id, ""));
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
    Peer lost = peer != null ? peer : dialed;
    if (lost != null) {
      lost.disconnected(context.channel());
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

  private boolean handleHandshake(ChannelHandlerContext context, Hello hello) {
    if (dialed != null && !hello.refusal().isEmpty()) {
      network.logRejection("node " + dialed.id + " rejected the connection: " + hello.refusal());
      context.close();
      return false;
    }
    String refusal = refusal(hello);
    if (!refusal.isEmpty()) {
      network.logRejection(context.channel().remoteAddress() + " was rejected: " + refusal);
      if (dialed == null) {
        send(context, network.hello(hello.from(), refusal))
            .addListener(ChannelFutureListener.CLOSE);
      } else {
        context.close();
      }
      return false;
    }
    Peer connectedPeer = dialed != null ? dialed : network.getOrCreatePeer(hello.from());
    if (dialed == null) {
      send(context, network.hello(hello.from(), ""));
    }
    peer = connectedPeer;
    reader.maxBytes(network.limits().maxFrameBytes());
    connectedPeer.connected(context.channel());
    return true;
  }

  private String refusal(Hello hello) {
    String refusal = hello.refusalBy(network.self(), network.clusterId());
    if (!refusal.isEmpty()) {
      return refusal;
    }
    if (dialed != null) {
      boolean isExpectedPeer = hello.from().equals(dialed.id);
      return isExpectedPeer
          ? ""
          : "node " + hello.from() + " responded at the address of node " + dialed.id;
    }
    if (hello.from().compareTo(network.self()) > 0) {
      return "node "
          + hello.from()
          + " must not connect: the node with the smaller ID opens the connection";
    }
    return network.hasRoomFor(hello.from()) ? "" : "too many peers";
  }

  private ChannelFuture send(ChannelHandlerContext context, Hello hello) {
    ByteBuffer payload = hello.encode();
    ByteBuf bytes = context.alloc().ioBuffer(payload.remaining() + FrameReader.HEADER_BYTES);
    new FrameWriter().write(bytes, payload.remaining(), payload);
    return context.writeAndFlush(bytes);
  }

  private String peerName() {
    Peer knownPeer = peer != null ? peer : dialed;
    return knownPeer == null ? "an unidentified peer" : knownPeer.id.toString();
  }
}
