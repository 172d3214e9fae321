package dev.trimaran.cache.node.bus;

import dev.trimaran.io.tls.TlsSession;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes length-prefixed frames. Until the peer has authenticated, only small frames are
 * accepted, so that a stranger cannot make the node allocate much memory.
 */
abstract class BusFrames extends ByteToMessageDecoder {

  /** The limit leaves room for the longest frame, an ownership table with all its definitions. */
  private static final int MAX_FRAME_BYTES = 16 << 20;

  /** A dialer's first frame, which asks for receipts, and also each receipt. */
  static final byte[] RECEIPT = {127, 0, 0, 0};

  final TcpBus bus;

  /** Whether the handshake is complete. */
  boolean authenticated;

  /** The TLS layer, or null for clear text. */
  private @Nullable TlsSession session;

  /**
   * Whether TLS has started, but no frame has arrived over it. In TLS 1.3 only that frame shows a
   * dialer that its certificate was accepted.
   */
  private boolean isTlsPending;

  /** Whether further input is ignored. A TLS connection stays open briefly while it closes. */
  private boolean isClosing;

  BusFrames(TcpBus bus) {
    this.bus = bus;
  }

  abstract void received(ChannelHandlerContext context, byte[] frame);

  /** Closes the connection unless it authenticates in time. */
  final void startDeadline(ChannelHandlerContext context) {
    Runnable check =
        () -> {
          if (!authenticated) {
            if (session != null) {
              session.recordFailure(new SocketTimeoutException("the handshake timed out"));
            }
            close(context);
          }
        };
    Future<?> deadline =
        context.executor().schedule(check, bus.handshakeTimeoutMs(), TimeUnit.MILLISECONDS);
    context.channel().closeFuture().addListener(_ -> deadline.cancel(false));
  }

  /**
   * Records that TLS has started. Any buffered clear text is discarded, because it would otherwise
   * pass for authenticated data (the STARTTLS injection of CVE-2011-0411).
   */
  final void useTls(TlsSession started) {
    session = started;
    isTlsPending = true;
    internalBuffer().skipBytes(internalBuffer().readableBytes());
  }

  final boolean hasTls() {
    return session != null;
  }

  final void markAuthenticated(ChannelHandlerContext context) {
    authenticated = true;
    bus.established(context.channel(), hasTls());
  }

  final void close(ChannelHandlerContext context) {
    isClosing = true;
    context.close();
  }

  /**
   * Called when the connection has closed.
   *
   * @param hasTlsFailed whether TLS was started, but never delivered a frame
   */
  void closed(Channel connection, boolean hasTlsFailed) {}

  @Override
  public final void channelInactive(ChannelHandlerContext context) throws Exception {
    super.channelInactive(context);
    if (session != null && isTlsPending && bus.isOpen()) {
      session.reportFailure();
    }
    closed(context.channel(), isTlsPending);
  }

  /** Called before the connection is closed because of a frame with an impossible length. */
  void invalidLength(ChannelHandlerContext context, int length) {
    if (authenticated) {
      bus.warn(
          TcpBus.Warning.BAD_FRAME,
          "closed the connection to the node at %s: it sent a frame of %s bytes, and the limit is %s"
              .formatted(
                  context.channel().remoteAddress(),
                  Integer.toUnsignedString(length),
                  MAX_FRAME_BYTES));
    }
  }

  static void write(Channel channel, byte[] frame) {
    ByteBuf out = channel.alloc().ioBuffer(Integer.BYTES + frame.length);
    channel.write(out.writeInt(frame.length).writeBytes(frame), channel.voidPromise());
  }

  static void send(Channel channel, byte[] frame) {
    write(channel, frame);
    channel.flush();
  }

  @Override
  protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
    while (in.readableBytes() >= Integer.BYTES) {
      int length = in.getInt(in.readerIndex());
      boolean isOpen = !isClosing && context.channel().isOpen();
      if (length < 0
          || length > (authenticated ? MAX_FRAME_BYTES : Handshake.MAX_FRAME_BYTES)
          || !isOpen) {
        if (isOpen) {
          invalidLength(context, length);
        }
        in.skipBytes(in.readableBytes());
        close(context);
        return;
      }
      if (in.readableBytes() - Integer.BYTES < length) {
        return;
      }
      byte[] frame = new byte[length];
      in.skipBytes(Integer.BYTES).readBytes(frame);
      if (isTlsPending) {
        isTlsPending = false;
        isClosing = !Objects.requireNonNull(session).register();
      }
      if (!isClosing) {
        received(context, frame);
      }
    }
  }

  /**
   * Closes the connection; the cluster's links send lost frames again. An I/O error is normal when
   * a node restarts, so only other exceptions are logged.
   */
  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (session != null && isTlsPending) {
      session.recordFailure(cause);
    } else if (!(cause instanceof IOException)) {
      bus.warn(
          TcpBus.Warning.BAD_FRAME,
          "closed the connection to the node at "
              + context.channel().remoteAddress()
              + ": "
              + cause);
    }
    close(context);
  }
}
