package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.process.steps.SubjectSource;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Retries a stuck process when one of its steps is erased, and a stuck stream when its unreadable
 * event is erased. Neither receives inputs, so nothing else would notice the erasure. Only the
 * lease's lane uses this class.
 */
final class ErasureWatch {
  private static final System.Logger LOG = System.getLogger(ProcessWorker.class.getName());

  // A poll delays the renewal of the lease, so the stuck keys take turns.
  private static final int MAX_KEYS_PER_POLL = 16;
  private static final long MAX_POLL_MS = 20;

  private final StepLog steps;
  private final boolean stepsHaveSubjects;
  private final WorkerClock clock;

  /** For each failure that has been examined, the events that can still be erased. */
  private final Map<StoredBacklog, List<SubjectSource>> watched = new HashMap<>();

  private int turn;

  ErasureWatch(StepLog steps, boolean stepsHaveSubjects, WorkerClock clock) {
    this.steps = steps;
    this.stepsHaveSubjects = stepsHaveSubjects;
    this.clock = clock;
  }

  /** Examines the next few stuck keys, and returns one retry for each new erasure. */
  List<WorkerInput.Retry> poll(List<StoredBacklog> backlogs) {
    // A message that differs at each attempt must not make a failure look new.
    List<StoredBacklog> stuck =
        backlogs.stream()
            .filter(each -> each.reason() != null)
            .map(each -> each.withReason(""))
            .toList();
    watched.keySet().retainAll(Set.copyOf(stuck));
    List<WorkerInput.Retry> retries = new ArrayList<>();
    long untilMs = clock.nowMs() + MAX_POLL_MS;
    for (int i = 0; i < Math.min(stuck.size(), MAX_KEYS_PER_POLL); i++) {
      turn = (turn + 1) % stuck.size();
      StoredBacklog backlog = stuck.get(turn);
      try {
        boolean isErased = examine(backlog);
        if (isErased) {
          retries.add(
              new WorkerInput.Retry(backlog.key(), backlog.position(), backlog.input(), false));
        }
      } catch (RuntimeException e) {
        // One unreadable stream must not fail the poll, which also carries the operator's requests.
        LOG.log(Level.DEBUG, "cannot check " + backlog.key() + " for an erasure", e);
      }
      if (clock.nowMs() >= untilMs) {
        break;
      }
    }
    return retries;
  }

  /** Returns whether the key has an erasure that no earlier call has found. */
  private boolean examine(StoredBacklog backlog) {
    List<SubjectSource> known = watched.get(backlog);
    if (known != null) {
      List<SubjectSource> left = known.stream().filter(each -> !each.isGone(steps.log())).toList();
      watched.put(backlog, left);
      return left.size() < known.size();
    }
    if (backlog.obstacle() instanceof Obstacle.UnreadableEvent) {
      Read read = Read.matching(EventQuery.ALL).upToDate().from(backlog.position()).atMost(1);
      var events = steps.log().read(read).events();
      watched.put(
          backlog, events.stream().map(SubjectSource::of).filter(Objects::nonNull).toList());
      return events.stream().anyMatch(Shredded::is);
    }
    if (!stepsHaveSubjects) {
      return false;
    }
    var history = new StepHistory(steps, backlog.key(), UnaryOperator.identity());
    history.catchUp();
    watched.put(backlog, history.subjects());
    return history.isErased();
  }
}
