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
 * Manages the connection to another node. In each pair of nodes, the node with the smaller ID opens
 * the connection and reopens it after a failure. The node with the larger ID accepts connections
 * and keeps only the newest connection. Except for {@link #outbox}, this class may be used only on
 * the network's event loop.
 */
final class Peer {

  /** The number of times that {@link #checkLiveness} runs within one stall timeout. */
  private static final int CHECKS_PER_TIMEOUT = 4;

  final NodeId id;
  final Outbox outbox;
  private final TcpNetwork network;
  private @Nullable InetSocketAddress address;
  private @Nullable ScheduledFuture<?> retry;
  private @Nullable ScheduledFuture<?> livenessCheck;
  private boolean dialing;
  private boolean removed;
  private int attempts;
  private long batchesAtLastCheck;

  /** Whether the peer sends keepalives. Older releases do not. */
  private boolean sendsKeepalives;

  /** The number of liveness checks since data was last received from the peer. */
  private int silentChecks;

  /** The number of consecutive liveness checks in which the send queue made no progress. */
  private int stalledChecks;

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

  /** Connects to the peer if this node has the smaller ID and no attempt is in progress. */
  void dial() {
    InetSocketAddress target = address;
    boolean isInitiator = network.self().compareTo(id) < 0;
    if (!isInitiator || target == null || dialing || removed || retry != null) {
      return;
    }
    if (outbox.channel() == null && network.open()) {
      dialing = true;
      network
          .connect(this, target)
          .addListener(done -> {
            // if no socket could be opened, this listener runs on another thread
            if (!done.isSuccess()) {
              network.loop().execute(() -> disconnected(null));
            }
          });
    }
  }

  /** Adopts a connection that has completed its handshake, replacing any previous connection. */
  void connected(Channel channel) {
    if (removed) {
      channel.close();
      return;
    }
    Channel previous = outbox.channel();
    dialing = false;
    attempts = 0;
    sendsKeepalives = false;
    silentChecks = 0;
    stalledChecks = 0;
    outbox.channel(channel);
    if (previous != null && previous != channel) {
      previous.close();
    }
    if (livenessCheck == null) {
      long period =
          Math.max(1, Durations.nanos(network.limits().stallTimeout()) / CHECKS_PER_TIMEOUT);
      livenessCheck =
          network
              .loop()
              .scheduleWithFixedDelay(this::checkLiveness, period, period, TimeUnit.NANOSECONDS);
    }
  }

  /** Records that data has arrived from the peer. */
  void dataReceived() {
    silentChecks = 0;
  }

  /**
   * Records that the peer sends keepalives. From now on, the connection is closed if nothing is
   * received for longer than the stall timeout.
   */
  void sendsKeepalives() {
    sendsKeepalives = true;
  }

  /**
   * Handles a closed connection or a failed connection attempt.
   *
   * @param channel the closed channel, or null if the attempt failed
   */
  void disconnected(@Nullable Channel channel) {
    Channel current = outbox.channel();
    if (current != null && current != channel) {
      return; // an older connection, already replaced
    }
    dialing = false;
    outbox.channel(null);
    outbox.run(); // drops the queued frames
    if (livenessCheck != null) {
      livenessCheck.cancel(false);
      livenessCheck = null;
    }
    if (removed || !network.open()) {
      return;
    }
    network.unreachable(id);
    if (address != null && retry == null) {
      retry = network.loop().schedule(this::retry, backoffNanos(), TimeUnit.NANOSECONDS);
    }
  }

  void remove() {
    removed = true;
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
    double maxDelay = Math.min(doubled, (double) Durations.nanos(limits.maxRetry()));
    return (long) (maxDelay * (0.5 + network.randomness().nextDouble() / 2));
  }

  /**
   * Closes the connection if it has stalled, and otherwise sends a keepalive. Closing the
   * connection speeds up recovery from a network partition. During a partition, TCP's
   * retransmission delay grows to as much as two minutes, so the old connection could stay idle
   * long after the network has recovered.
   */
  private void checkLiveness() {
    Channel channel = outbox.channel();
    if (channel == null) {
      return;
    }
    boolean madeProgress =
        outbox.queuedBytes() == 0 || outbox.batchesWritten() != batchesAtLastCheck;
    batchesAtLastCheck = outbox.batchesWritten();
    stalledChecks = madeProgress ? 0 : stalledChecks + 1;
    silentChecks = sendsKeepalives ? silentChecks + 1 : 0;
    if (stalledChecks >= CHECKS_PER_TIMEOUT || silentChecks > CHECKS_PER_TIMEOUT) {
      String problem =
          stalledChecks >= CHECKS_PER_TIMEOUT ? "is not accepting data" : "is not responding";
      network.log().warn("peer {} {}; closing the connection", id, problem);
      channel.close();
    } else {
      ByteBuffer keepalive = network.hello(id, "").encode();
      outbox.add(keepalive.remaining(), keepalive);
    }
  }
}
