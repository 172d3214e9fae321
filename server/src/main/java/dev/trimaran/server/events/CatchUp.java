package dev.trimaran.server.events;

import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.node.RaftNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the event store has applied the entries that were committed before its start.
 * After an upgrade or a long outage, that can be most of the log. This class is thread-safe.
 */
final class CatchUp {

  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

  private static final long PROGRESS_NANOS = Duration.ofSeconds(5).toNanos();

  private final RaftNode raft;
  private final Clock clock;
  private volatile boolean isBehind;
  private long reportedNanos;

  /**
   * Starts tracking.
   *
   * @param mayHaveEvents false while the role is being added, when this node must become ready
   *     without a quorum
   */
  CatchUp(RaftNode raft, Clock clock, boolean mayHaveEvents) {
    this.raft = raft;
    this.clock = clock;
    this.isBehind = mayHaveEvents;
    this.reportedNanos = clock.nanoTime();
  }

  /** Waits for at most the timeout of a read, and yields whether this node is up to date. */
  CompletableFuture<Boolean> attempt() {
    return raft.readIndex()
        .handle((index, failure) -> {
          if (failure == null) {
            isBehind = false;
          } else {
            logProgress();
          }
          return failure == null;
        });
  }

  /** Returns why the event store is not ready yet, or an empty string. */
  String problem() {
    return isBehind
        ? "the event store is catching up, and has applied "
            + raft.applied()
            + " of at least "
            + raft.view().committed()
            + " entries"
        : "";
  }

  private synchronized void logProgress() {
    long now = clock.nanoTime();
    boolean isDue = now - reportedNanos >= PROGRESS_NANOS;
    if (isBehind && isDue && raft.applied() < raft.view().committed()) {
      reportedNanos = now;
      LOG.info("{}", problem());
    }
  }
}
