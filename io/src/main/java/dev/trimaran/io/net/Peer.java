package dev.trimaran.io.net;

import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connection to another node. The node with the smaller id dials, and keeps redialling. The
 * other one accepts, and keeps only the newest connection. Only the event loop uses this, except
 * for {@link #outbox}.
 */
final class Peer {

  /** How often a peer is checked within the stall timeout. */
  private static final int CHECKS = 4;

  final NodeId id;
  final Outbox outbox;
  private final TcpNetwork network;
  private @Nullable InetSocketAddress address;
  private @Nullable ScheduledFuture<?> retry;
  private @Nullable ScheduledFuture<?> lifeCheck;
  private boolean dialling;
  private boolean forgotten;
  private int attempts;
  private long writtenBefore;

  /** Whether the peer repeats its hello as a sign of life; earlier releases do not. */
  private boolean showsLife;

  /**
   * The number of checks in a row without a byte from the peer, or without progress of the bytes
   * that wait for it.
   */
  private int silent;

  private int stuck;

  Peer(NodeId id, TcpNetwork network) {
    this.id = id;
    this.network = network;
    this.outbox = new Outbox(network.loop(), network.limits().maxQueuedBytes());
  }

  void address(InetSocketAddress newAddress) {
    boolean moved = address != null && !address.equals(newAddress);
    address = newAddress;
    Channel channel = outbox.channel();
    if (moved && channel != null) {
      channel.close();
    }
    dial();
  }

  /** Dials if this side is the one that dials, and no attempt is under way. */
  void dial() {
    InetSocketAddress to = address;
    boolean mine = network.self().compareTo(id) < 0;
    if (!mine || to == null || dialling || forgotten || retry != null) {
      return;
    }
    if (outbox.channel() == null && network.open()) {
      dialling = true;
      network
          .connect(this, to)
          .addListener(done -> {
            if (!done.isSuccess()) { // without a free socket this is called on another thread
              network.loop().execute(() -> disconnected(null));
            }
          });
    }
  }

  /** A connection has exchanged hellos. It replaces the one before it. */
  void connected(Channel channel) {
    if (forgotten) {
      channel.close();
      return;
    }
    Channel before = outbox.channel();
    dialling = false;
    attempts = 0;
    showsLife = false;
    silent = 0;
    stuck = 0;
    outbox.channel(channel);
    if (before != null && before != channel) {
      before.close();
    }
    if (lifeCheck == null) {
      long period = Math.max(1, Durations.nanos(network.limits().stallTimeout()) / CHECKS);
      lifeCheck =
          network
              .loop()
              .scheduleWithFixedDelay(this::checkLife, period, period, TimeUnit.NANOSECONDS);
    }
  }

  /** Notes that bytes of the peer have arrived. */
  void heard() {
    silent = 0;
  }

  /** Notes that the peer repeats its hello, so that its silence is a fault. */
  void showsLife() {
    showsLife = true;
  }

  /**
   * A connection ended, or could not be made.
   *
   * @param channel null when there was none
   */
  void disconnected(@Nullable Channel channel) {
    Channel current = outbox.channel();
    if (current != null && current != channel) {
      return; // an older connection, already replaced
    }
    dialling = false;
    outbox.channel(null);
    outbox.run(); // drops the frames that waited
    if (lifeCheck != null) {
      lifeCheck.cancel(false);
      lifeCheck = null;
    }
    if (forgotten || !network.open()) {
      return;
    }
    network.unreachable(id);
    if (address != null && retry == null) {
      retry = network.loop().schedule(this::retry, backoffNanos(), TimeUnit.NANOSECONDS);
    }
  }

  void forget() {
    forgotten = true;
    if (retry != null) {
      retry.cancel(false);
    }
    Channel channel = outbox.channel();
    if (channel != null) {
      channel.close();
    }
  }

  private void retry() {
    retry = null;
    dial();
  }

  private long backoffNanos() {
    NetworkLimits limits = network.limits();
    double doubled =
        Math.scalb((double) Durations.nanos(limits.firstRetry()), Math.min(attempts++, 20));
    double longest = Math.min(doubled, (double) Durations.nanos(limits.maxRetry()));
    return (long) (longest * (0.5 + network.randomness().nextDouble() / 2));
  }

  /**
   * Closes a stalled connection. After a network partition TCP retries in pauses that double up to
   * two minutes, and a new connection works sooner. A repeated hello keeps an idle connection
   * alive.
   */
  private void checkLife() {
    Channel channel = outbox.channel();
    if (channel == null) {
      return;
    }
    boolean taken = outbox.waiting() == 0 || outbox.written() != writtenBefore;
    writtenBefore = outbox.written();
    stuck = taken ? 0 : stuck + 1;
    silent = showsLife ? silent + 1 : 0;
    if (stuck >= CHECKS || silent > CHECKS) {
      String what = stuck >= CHECKS ? "is not accepting data" : "is not responding";
      network.log().warn("peer {} {}; closing the connection", id, what);
      channel.close();
    } else {
      ByteBuffer sign = network.hello(id, "").encode();
      outbox.add(sign.remaining(), sign);
    }
  }
}
