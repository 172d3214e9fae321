package dev.trimaran.cache.node.bus;

import dev.trimaran.base.Checks;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.io.tls.TlsSession;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.WriteBufferWaterMark;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of one channel to one address. It connects when it has a frame to send.
 *
 * <pre>
 *          frame to send              connected                   welcome
 *   IDLE ---------------> CONNECTING -----------> AUTHENTICATING ---------> READY
 *    ^                     |      ^                     |                     |
 *    +------- failed ------+      +---------------------|------ closed -------+
 *    +----------------------- closed -------------------+
 * </pre>
 *
 * <p>Frames are dropped when a connection attempt fails. The cluster's links send them again.
 *
 * <ol>
 *   <li>Only a refused connection or an unknown host is reported as unreachable, which starts a
 *       failover at once. A failed handshake, with or without TLS, shows that the process is alive.
 *   <li>A node with TLS always tries TLS first. If TLS is optional and fails for any reason, the
 *       dialer connects again in clear text, and keeps its frames in between.
 *   <li>While such a clear-text connection is in use, the dialer regularly tries TLS on a second
 *       connection, and switches to it if that succeeds. Otherwise one failed handshake would leave
 *       two nodes with TLS in clear text until one of them restarts.
 *   <li>The peer confirms the arrival of bytes with a receipt. Without one, the dialer replaces the
 *       connection, because after a network partition, TCP would wait for up to two minutes before
 *       it retransmits.
 * </ol>
 */
final class Dialer {

  /** How long frames are dropped after a failed attempt, instead of causing another attempt. */
  private static final long RETRY_DELAY_MS = 50;

  /** Further control frames and acknowledgements are dropped while this many bytes are queued. */
  private static final long MAX_QUEUED_BYTES = 1 << 20;

  private static final int FRAME_OVERHEAD_BYTES = 32;

  private enum State {
    IDLE,
    CONNECTING,
    AUTHENTICATING,
    READY
  }

  private final TcpBus bus;
  private final String address;
  private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();
  private State state = State.IDLE;

  /** Not null exactly in the states AUTHENTICATING and READY. */
  private @Nullable Channel channel;

  /** When a frame was last written, or the queue was last empty. */
  private long progressMs;

  /** When the first frame after the last receipt was written, or {@code Long.MAX_VALUE}. */
  private long unconfirmedMs = Long.MAX_VALUE;

  private long failedMs = Long.MIN_VALUE / 2;

  /** Whether a link also holds the queued frames, and therefore counts and limits them. */
  private final boolean isForLink;

  private long waitingBytes;

  Dialer(TcpBus bus, String address, Bus.Channel kind) {
    isForLink = kind == Bus.Channel.STREAM || kind == Bus.Channel.CLIENTS;
    this.bus = bus;
    this.address = address;
  }

  /** Queues a frame for the next {@link #flush}. */
  void add(byte[] frame) {
    long now = bus.nowMs();
    if (state == State.IDLE) {
      if (now - failedMs < RETRY_DELAY_MS) {
        return;
      }
      dial();
    }
    dropIfStalled(now);
    if (ownBytes() < MAX_QUEUED_BYTES) {
      waiting.add(frame);
      waitingBytes += FRAME_OVERHEAD_BYTES + frame.length;
    }
  }

  private void dropIfStalled(long now) {
    if (channel != null && unconfirmedMs < now - bus.stallTimeoutMs()) { // Rule 4
      unconfirmedMs = Long.MAX_VALUE;
      if (channel.isOpen()) {
        channel.config().setOption(ChannelOption.SO_LINGER, 0); // Discards the unsent bytes.
      }
      channel.pipeline().firstContext().close(); // TLS would wait to say goodbye.
    }
    if (waiting.isEmpty()) {
      progressMs = now;
    } else if (now - progressMs > TcpBus.STALL_TIMEOUT_MS) {
      waiting.clear();
      waitingBytes = 0;
      progressMs = now;
      if (channel != null) {
        channel.close();
      }
    }
  }

  /** Sets the size of the socket's buffer, and drops the frames of a stalled connection. */
  void limit(WriteBufferWaterMark marks) {
    if (!waiting.isEmpty() || unconfirmedMs != Long.MAX_VALUE) {
      dropIfStalled(bus.nowMs());
    }
    if (channel != null) {
      channel.config().setWriteBufferWaterMark(marks);
    }
  }

  /** Returns the size of the queued frames that nobody else counts. */
  long ownBytes() {
    return isForLink ? 0 : waitingBytes;
  }

  /** Returns the direct memory of the frames that the socket has not accepted yet. */
  long socketBytes() {
    ChannelOutboundBuffer unsent = channel == null ? null : channel.unsafe().outboundBuffer();
    return unsent == null ? 0 : unsent.totalPendingWriteBytes();
  }

  void flush() {
    Channel to = channel;
    if (to != null && state == State.READY && !waiting.isEmpty() && to.isWritable()) {
      progressMs = bus.nowMs();
      unconfirmedMs = Math.min(unconfirmedMs, progressMs);
      while (!waiting.isEmpty() && to.isWritable()) {
        waitingBytes -= FRAME_OVERHEAD_BYTES + waiting.element().length;
        BusFrames.write(to, waiting.remove());
      }
      to.flush();
    }
  }

  private void enter(State next, @Nullable Channel connection) {
    Checks.that(
        (connection != null) == (next == State.AUTHENTICATING || next == State.READY),
        "a dialer has a connection exactly while it authenticates or is ready");
    state = next;
    channel = connection;
    unconfirmedMs = Long.MAX_VALUE;
  }

  /** Resolves the host name on another thread, because that can take seconds, and then connects. */
  private void dial() {
    enter(State.CONNECTING, null);
    Thread.startVirtualThread(() -> {
      InetSocketAddress resolved = TcpBus.resolve(address);
      bus.later(() -> connect(resolved, bus.tls != null));
    });
  }

  private void connect(InetSocketAddress to, boolean withTls) {
    if (to.isUnresolved()) {
      failed(true);
      return;
    }
    ChannelFuture attempt = bus.connect(to, new Authenticator(to, withTls));
    attempt.addListener(_ -> {
      if (attempt.isSuccess()) {
        enter(State.AUTHENTICATING, attempt.channel());
      } else {
        failed(!(attempt.cause() instanceof ConnectTimeoutException));
      }
    });
  }

  private void failed(boolean isRefused) {
    enter(State.IDLE, null);
    failedMs = bus.nowMs();
    waiting.clear();
    waitingBytes = 0;
    if (isRefused) {
      bus.receiver.unreachable(address);
    }
  }

  /**
   * Reconnects at once if the connection was working. If that attempt is refused, the other process
   * has exited, and a failover need not wait for a timeout.
   */
  private void currentClosed(InetSocketAddress to, boolean hasTlsFailed) {
    if (state == State.READY && bus.isOpen()) {
      dial();
    } else if (hasTlsFailed && bus.allowsClearText() && bus.isOpen()) {
      enter(State.CONNECTING, null);
      connect(to, false);
    } else {
      failed(false);
    }
  }

  /** Sends on a connection that has authenticated, unless a trial of rule 3 has become obsolete. */
  private void adopt(Channel connection, InetSocketAddress to, boolean hasTls) {
    Channel previous = channel;
    if (previous != connection) {
      if (previous == null || state != State.READY) {
        connection.close();
        return;
      }
      previous.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }
    enter(State.READY, connection);
    BusFrames.send(connection, BusFrames.RECEIPT);
    flush();
    if (!hasTls && bus.tls != null) {
      long periodMs = bus.handshakeTimeoutMs();
      Future<?> trials =
          connection
              .eventLoop()
              .scheduleWithFixedDelay(
                  () -> bus.connect(to, new Authenticator(to, true)),
                  periodMs,
                  periodMs,
                  TimeUnit.MILLISECONDS);
      connection.closeFuture().addListener(_ -> trials.cancel(false));
    }
  }

  /**
   * The dialer's side of the {@link Handshake}. It warns only about what the peer has actually
   * sent. A connection that closes during the handshake proves nothing about the secret: the peer
   * may have exited, or either node may have been too slow.
   */
  private final class Authenticator extends BusFrames {

    private final Handshake handshake;
    private final InetSocketAddress to;
    private final boolean wantsTls;
    private boolean answered;

    Authenticator(InetSocketAddress to, boolean wantsTls) {
      super(Dialer.this.bus);
      this.handshake = new Handshake(bus.identity.secret());
      this.to = to;
      this.wantsTls = wantsTls;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      startDeadline(context);
    }

    @Override
    void received(ChannelHandlerContext context, byte[] frame) {
      if (authenticated && Arrays.equals(frame, RECEIPT)) {
        if (context.channel() == channel) {
          unconfirmedMs = Long.MAX_VALUE;
        }
      } else if (authenticated) {
        close(context); // Other frames travel in only one direction.
      } else if (!answered) {
        answer(context, frame);
      } else if (handshake.isWelcome(frame)) {
        markAuthenticated(context);
        adopt(context.channel(), to, hasTls());
      } else {
        warnOfRejection(frame);
        close(context);
      }
    }

    private void answer(ChannelHandlerContext context, byte[] challenge) {
      byte[] answer = handshake.answer(challenge, bus.identity.address());
      if (answer == null) {
        warnOfOtherProtocol();
        close(context);
      } else if (wantsTls && !hasTls()) {
        Tls tls = Objects.requireNonNull(bus.tls);
        useTls(TlsSession.dial(bus.tlsWarnings(), tls, context.channel(), to, ""));
      } else {
        answered = true;
        send(context.channel(), answer);
      }
    }

    private void warnOfRejection(byte[] reason) {
      if (Arrays.equals(reason, Handshake.tlsRequired())) {
        bus.warn(
            TcpBus.Warning.TLS_MISMATCH,
            "the node at "
                + address
                + " rejected clear text, because it requires TLS between nodes; give this node a"
                + " peer certificate that it trusts");
      } else {
        bus.warn(
            TcpBus.Warning.REJECTED_BY_PEER,
            "the node at "
                + address
                + " rejected the connection; check that both nodes have the same cluster secret");
      }
    }

    @Override
    void closed(Channel connection, boolean hasTlsFailed) {
      if (connection == channel) { // Not a failed trial, and not a connection that was replaced.
        currentClosed(to, hasTlsFailed);
      }
    }

    @Override
    void invalidLength(ChannelHandlerContext context, int length) {
      warnOfOtherProtocol();
    }

    private void warnOfOtherProtocol() {
      bus.warn(
          TcpBus.Warning.OTHER_PROTOCOL,
          "the server at "
              + address
              + " does not speak the protocol between cache nodes; check that this is a node's bus address");
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      bus.later(Dialer.this::flush);
    }
  }
}
