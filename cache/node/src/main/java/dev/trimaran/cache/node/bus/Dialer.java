package dev.trimaran.cache.node.bus;

import dev.trimaran.base.Checks;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ConnectTimeoutException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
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
 */
final class Dialer {

  /** How long frames are dropped after a failed attempt, instead of causing another attempt. */
  private static final long RETRY_DELAY_MS = 50;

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

  private long failedMs = Long.MIN_VALUE / 2;

  Dialer(TcpBus bus, String address) {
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
    if (waiting.isEmpty()) {
      progressMs = now;
    } else if (now - progressMs > TcpBus.STALL_TIMEOUT_MS) {
      waiting.clear();
      progressMs = now;
      if (channel != null) {
        channel.close();
      }
    }
    waiting.add(frame);
  }

  void flush() {
    Channel to = channel;
    if (to != null && state == State.READY && !waiting.isEmpty() && to.isWritable()) {
      progressMs = bus.nowMs();
      while (!waiting.isEmpty() && to.isWritable()) {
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
  }

  /** Resolves the host name on another thread, because that can take seconds, and then connects. */
  private void dial() {
    enter(State.CONNECTING, null);
    Thread.startVirtualThread(() -> {
      InetSocketAddress resolved = TcpBus.resolve(address);
      bus.later(() -> connect(resolved));
    });
  }

  private void connect(InetSocketAddress to) {
    if (to.isUnresolved()) {
      failed(true);
      return;
    }
    ChannelFuture attempt = bus.connect(to, new Authenticator());
    attempt.addListener(_ -> {
      if (attempt.isSuccess()) {
        enter(State.AUTHENTICATING, attempt.channel());
        attempt.channel().closeFuture().addListener(_ -> closed());
      } else {
        failed(!(attempt.cause() instanceof ConnectTimeoutException));
      }
    });
  }

  private void failed(boolean isRefused) {
    enter(State.IDLE, null);
    failedMs = bus.nowMs();
    waiting.clear();
    if (isRefused) {
      bus.receiver.unreachable(address);
    }
  }

  /**
   * Reconnects at once if the connection was working. If that attempt is refused, the other process
   * has exited, and a failover need not wait for a timeout.
   */
  private void closed() {
    if (state == State.READY && bus.isOpen()) {
      dial();
    } else {
      failed(false);
    }
  }

  /**
   * The dialer's side of the {@link Handshake}. It warns only about what the peer has actually
   * sent. A connection that closes during the handshake proves nothing about the secret: the peer
   * may have exited, or either node may have been too slow.
   */
  private final class Authenticator extends BusFrames {

    private final Handshake handshake;
    private boolean answered;

    Authenticator() {
      super(Dialer.this.bus);
      handshake = new Handshake(bus.identity.secret());
    }

    @Override
    void received(ChannelHandlerContext context, byte[] frame) {
      if (authenticated) {
        context.close(); // Frames travel in only one direction.
      } else if (!answered) {
        answer(context, frame);
      } else if (handshake.isWelcome(frame)) {
        authenticated = true;
        enter(State.READY, context.channel());
        Dialer.this.flush();
      } else {
        bus.warn(
            TcpBus.Warning.REJECTED_BY_PEER,
            "the node at "
                + address
                + " rejected the connection; check that both nodes have the same cluster secret");
        context.close();
      }
    }

    private void answer(ChannelHandlerContext context, byte[] challenge) {
      byte[] answer = handshake.answer(challenge, bus.identity.address());
      if (answer == null) {
        warnOfOtherProtocol();
        context.close();
      } else {
        answered = true;
        send(context.channel(), answer);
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
