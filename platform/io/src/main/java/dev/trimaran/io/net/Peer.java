package dev.trimaran.io.net;

import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Manages the connection to another node. Except for {@link #outbox}, this class may be used only
 * on the network's event loop.
 *
 * <ol>
 *   <li>The node with the smaller ID dials at once, and again after every failure.
 *   <li>The node with the larger ID dials after {@link #SECOND_DIALER_DELAY} without a connection.
 *       Otherwise a member that was down while the larger node was added would never meet that
 *       node, even if it is the leader.
 *   <li>A connection dialed by the smaller ID is <em>preferred</em>: only another preferred
 *       connection replaces it. If both nodes dial at once, they thus keep the same connection,
 *       instead of each closing the connection that the other has kept.
 *   <li>After a failed attempt, the next candidate address is tried. The handshake checks the ID,
 *       so an outdated address cannot connect the wrong node.
 *   <li>A node with TLS always tries TLS first. If TLS is optional and fails for any reason, the
 *       node dials the same address again in clear text. The peer does not count as unreachable in
 *       between, because that would start an election.
 *   <li>A node with TLS that has dialed a clear-text connection tries TLS again once per stall
 *       timeout, and replaces the connection if that succeeds. Otherwise one failed handshake would
 *       leave two nodes with TLS in clear text until one of them restarts.
 * </ol>
 */
final class Peer {

  /** The number of times that {@link #checkLiveness} runs within one stall timeout. */
  private static final int CHECKS_PER_TIMEOUT = 4;

  /** How long the node with the larger ID waits for the other node to connect. */
  private static final Duration SECOND_DIALER_DELAY = Duration.ofSeconds(1);

  final NodeId id;
  final Outbox outbox;
  private final TcpNetwork network;
  private List<InetSocketAddress> addresses = List.of();
  private @Nullable ScheduledFuture<?> retry;
  private @Nullable ScheduledFuture<?> livenessCheck;
  private boolean removed;
  private long batchesAtLastCheck;

  /** The address of the attempt in progress, or null if there is no such attempt. */
  private @Nullable InetSocketAddress dialing;

  /** The address of the current connection, or null unless this node dialed that connection. */
  private @Nullable InetSocketAddress connectedTo;

  /** The number of failed attempts since the last connection or change of addresses. */
  private int attempts;

  /** The number of liveness checks since data was last received from the peer. */
  private int silentChecks;

  /** The number of consecutive liveness checks in which the send queue made no progress. */
  private int stalledChecks;

  /** Whether rule 6 applies to the current connection. */
  private boolean wantsTls;

  /** The number of liveness checks since rule 6 last tried TLS. */
  private int clearTextChecks;

  Peer(NodeId id, TcpNetwork network) {
    this.id = id;
    this.network = network;
    this.outbox = new Outbox(network.loop(), network.limits().maxQueuedBytes());
  }

  /** Replaces the candidate addresses, and closes a connection to an address that is gone. */
  void addresses(List<InetSocketAddress> candidates) {
    if (candidates.equals(addresses)) {
      return;
    }
    addresses = candidates;
    attempts = 0;
    Channel channel = outbox.channel();
    if (channel != null && connectedTo != null && !candidates.contains(connectedTo)) {
      channel.close();
    }
    connect();
  }

  /** Returns whether this node has no address for the peer, which has only connected to it. */
  boolean isUnknown() {
    return addresses.isEmpty();
  }

  /** Starts connecting, unless there is a connection or an attempt is in progress or scheduled. */
  void connect() {
    if (dialsFirst()) {
      dial();
    } else if (needsDial()) {
      scheduleDial(Durations.nanos(SECOND_DIALER_DELAY));
    }
  }

  private boolean dialsFirst() {
    return network.self().compareTo(id) < 0;
  }

  private boolean needsDial() {
    boolean isIdle = dialing == null && retry == null && outbox.channel() == null;
    return isIdle && !addresses.isEmpty() && !removed && network.open();
  }

  private void dial() {
    if (needsDial()) {
      dial(addresses.get(attempts % addresses.size()), network.tls() != null);
    }
  }

  private void dial(InetSocketAddress target, boolean withTls) {
    dialing = target;
    network
        .connect(this, target, withTls)
        .addListener(done -> {
          // if no socket could be opened, this listener runs on another thread
          if (!done.isSuccess()) {
            network.execute(this::dialFailed);
          }
        });
  }

  private void scheduleDial(long delayNanos) {
    Runnable task =
        () -> {
          retry = null;
          dial();
        };
    retry = network.loop().schedule(task, delayNanos, TimeUnit.NANOSECONDS);
  }

  /**
   * Returns whether a new connection may replace the current connection (rule 3).
   *
   * @param outbound whether this node dialed the new connection
   */
  boolean accepts(boolean outbound) {
    boolean currentIsPreferred = outbox.channel() != null && (connectedTo != null) == dialsFirst();
    return outbound == dialsFirst() || !currentIsPreferred;
  }

  /**
   * Adopts a connection that has completed its handshake, or closes it if rule 3 keeps the current
   * connection.
   *
   * @param outbound whether this node dialed the connection
   */
  void connected(Channel channel, boolean outbound, boolean hasTls) {
    InetSocketAddress target = outbound ? dialing : null;
    if (outbound) {
      dialing = null;
    }
    if (removed || !accepts(outbound)) {
      channel.close();
      return;
    }
    Channel previous = outbox.channel();
    connectedTo = target;
    attempts = 0;
    cancelRetry();
    silentChecks = 0;
    stalledChecks = 0;
    wantsTls = outbound && !hasTls && network.tls() != null;
    clearTextChecks = 0;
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

  /** Handles an attempt that reached the peer's port, but got no response over TLS (rule 5). */
  void tlsFailed() {
    InetSocketAddress target = dialing;
    dialing = null;
    if (target != null && network.allowsClearText() && needsDial() && addresses.contains(target)) {
      dial(target, false);
    } else {
      dialFailed();
    }
  }

  /** Handles an attempt of this node that ended before the handshake was complete. */
  void dialFailed() {
    dialing = null;
    if (outbox.channel() == null && !removed && network.open()) {
      network.unreachable(id);
      if (needsDial()) {
        scheduleDial(backoffNanos());
      }
      attempts = (attempts + 1) & Integer.MAX_VALUE;
    }
  }

  /** Handles the end of a connection that had completed its handshake. */
  void disconnected(Channel channel) {
    if (outbox.channel() != channel) {
      return; // a connection that was replaced or never adopted
    }
    connectedTo = null;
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
    if (isUnknown()) {
      network.forget(this);
    } else if (needsDial()) {
      scheduleDial(dialsFirst() ? backoffNanos() : Durations.nanos(SECOND_DIALER_DELAY));
    }
  }

  void remove() {
    removed = true;
    cancelRetry();
    Channel channel = outbox.channel();
    if (channel != null) {
      channel.close();
    }
  }

  private void cancelRetry() {
    if (retry != null) {
      retry.cancel(false);
      retry = null;
    }
  }

  private long backoffNanos() {
    NetworkLimits limits = network.limits();
    double doubled =
        Math.scalb((double) Durations.nanos(limits.firstRetry()), Math.min(attempts, 20));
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
    silentChecks++;
    if (stalledChecks >= CHECKS_PER_TIMEOUT || silentChecks > CHECKS_PER_TIMEOUT) {
      String problem =
          stalledChecks >= CHECKS_PER_TIMEOUT ? "is not accepting data" : "is not responding";
      network.log().warn("peer {} {}; closing the connection", id, problem);
      channel.close();
    } else {
      ByteBuffer keepalive = network.hello(id, "").encode();
      outbox.add(keepalive.remaining(), keepalive);
      retryTls();
    }
  }

  /** Applies rule 6. */
  private void retryTls() {
    if (wantsTls
        && connectedTo != null
        && dialing == null
        && ++clearTextChecks >= CHECKS_PER_TIMEOUT) {
      clearTextChecks = 0;
      dial(connectedTo, true);
    }
  }
}
