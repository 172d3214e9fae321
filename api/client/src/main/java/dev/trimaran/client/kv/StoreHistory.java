package dev.trimaran.client.kv;

import dev.trimaran.client.retry.Deadline;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.LeaseGrantResponse;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.TxnResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the store has been replaced: its cluster ID changes, or a linearizable request
 * reports a revision below one that was known before the request was sent. This class is
 * thread-safe.
 */
public final class StoreHistory {
  private static final Logger LOG = LoggerFactory.getLogger(StoreHistory.class);
  private static final Duration REPORT_DURATION = Duration.ofMinutes(1);

  /**
   * The client's knowledge at one time.
   *
   * @param revision 0 before the first response of this store
   * @param replaced completes when this store has been replaced
   */
  public record Mark(long clusterId, long revision, CompletableFuture<Boolean> replaced) {}

  private volatile Mark latest = new Mark(0, 0, new CompletableFuture<>());
  private volatile Runnable listener = () -> {};
  private @Nullable String problem;
  private @Nullable Deadline reportEnd;

  public Mark mark() {
    return latest;
  }

  /** Sets the action that runs before the call which has noticed a replacement returns. */
  public void onReplaced(Runnable action) {
    listener = action;
  }

  void observe(Mark before, Object response) {
    ResponseHeader header =
        switch (response) {
          case RangeResponse range -> range.getHeader();
          case TxnResponse transaction -> transaction.getHeader();
          case DeleteRangeResponse deletion -> deletion.getHeader();
          case LeaseGrantResponse grant -> grant.getHeader();
          default -> ResponseHeader.getDefaultInstance();
        };
    if (header.getRevision() == 0) {
      return;
    }
    if (before.revision > 0 && header.getClusterId() != before.clusterId) {
      replace(before, "it has another cluster ID");
    } else if (header.getRevision() < before.revision) {
      replace(
          before, "its revision went back from " + before.revision + " to " + header.getRevision());
    } else {
      advance(before, header);
    }
  }

  /** Records a revision that the store had reached when it sent a response. */
  public void advance(Mark before, ResponseHeader header) {
    if (header.getRevision() <= latest.revision) {
      return;
    }
    synchronized (this) {
      if (isCurrent(before) && header.getRevision() > latest.revision) {
        latest =
            new Mark(
                latest.revision == 0 ? header.getClusterId() : latest.clusterId,
                header.getRevision(),
                latest.replaced);
      }
    }
  }

  private boolean isCurrent(Mark mark) {
    return mark.replaced.equals(latest.replaced);
  }

  /** Reports that the store of a mark is gone, unless that is already known. */
  public void replace(Mark gone, String evidence) {
    String message =
        "the key-value store has been replaced or restored ("
            + evidence
            + "), so fencing tokens and counters may have started over";
    synchronized (this) {
      if (!isCurrent(gone)) {
        return;
      }
      latest = new Mark(0, 0, new CompletableFuture<>());
      problem = message;
      reportEnd = null;
    }
    listener.run();
    gone.replaced.complete(true);
    LOG.warn("Sessions end and watches list again: {}", message);
  }

  /**
   * Describes the last replacement for a minute from the first question, so that a rare check sees
   * it too.
   */
  public synchronized Optional<String> problem() {
    if (reportEnd == null) {
      reportEnd = Deadline.after(REPORT_DURATION);
    }
    return Optional.ofNullable(reportEnd.hasPassed() ? null : problem);
  }
}
