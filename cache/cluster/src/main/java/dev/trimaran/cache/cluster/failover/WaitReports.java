package dev.trimaran.cache.cluster.failover;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Notices;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the controller's latest report of what failovers are waiting for, so that every node can
 * show and log it. A short wait is normal during a restart, so only a long wait is a warning.
 */
public final class WaitReports {

  /** After how many failure timeouts a report expires unless the controller repeats it. */
  private static final int EXPIRY_TIMEOUTS = 2;

  private static final int FIRST_WARNING_TIMEOUTS = 10;
  private static final int REPEATED_WARNING_TIMEOUTS = 60;

  private final Peers peers;
  private final Notices notices;

  /** For each logged wait that still lasts, the time of its next warning. */
  private final Map<String, Long> nextWarningMs = new HashMap<>();

  private List<String> reported = List.of();
  private long reportedMs;

  public WaitReports(Peers peers, Notices notices) {
    this.peers = peers;
    this.notices = notices;
  }

  public void received(List<String> waits) {
    reported = waits;
    reportedMs = peers.now();
  }

  /** Returns one sentence for each reason why failovers are waiting. */
  public List<String> current() {
    boolean isFresh = peers.now() - reportedMs < EXPIRY_TIMEOUTS * peers.rules().timeoutMs();
    return isFresh ? reported : List.of();
  }

  /** Logs the waits that are new, and warns about those that have lasted. Call this regularly. */
  public void log(List<String> waits) {
    long timeoutMs = peers.rules().timeoutMs();
    nextWarningMs.keySet().retainAll(waits);
    for (String wait : waits) {
      Long dueMs = nextWarningMs.get(wait);
      if (dueMs == null) {
        notices.info(wait);
        nextWarningMs.put(wait, peers.now() + FIRST_WARNING_TIMEOUTS * timeoutMs);
      } else if (peers.now() >= dueMs) {
        notices.warn(wait);
        nextWarningMs.put(wait, peers.now() + REPEATED_WARNING_TIMEOUTS * timeoutMs);
      }
    }
  }
}
