package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.process.checkpoint.FinishedSteps;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog.RecordedStep;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the processes that may have unfinished commands during one tenure: the processes that are
 * inherited from the previous holder, and the processes whose last call has not succeeded. This
 * class is thread-safe.
 */
final class OpenCommands {

  /** The result of a command. */
  sealed interface Executed {
    /** The IDs of the command's events show that it is finished. */
    record WithEvents() implements Executed {}

    /** The command has produced no events, or its rejection has been reported. */
    record WithoutEvents() implements Executed {}

    record Rejected(String reason) implements Executed {}
  }

  /**
   * The unfinished work of a process.
   *
   * @param from the position of the first step that may be unfinished
   * @param executed the results so far, so that neither an outage nor a retry repeats a command
   * @param overtaken the position of the running step if a later chain already exists, or else -1
   */
  record Work(
      long from, Map<UUID, Executed> executed, AtomicBoolean isEndReported, AtomicLong overtaken) {}

  private final Set<String> inherited = ConcurrentHashMap.newKeySet();
  private final Map<String, Work> open = new ConcurrentHashMap<>();
  private volatile FinishedSteps kept = FinishedSteps.NONE;
  private volatile FinishedSteps finished = FinishedSteps.NONE;

  /**
   * Begins the tenure.
   *
   * @param kept the record of the last reset or deletion
   */
  void load(FinishedSteps kept, FinishedSteps finished, Set<String> inherited) {
    this.kept = kept;
    this.finished = finished;
    this.inherited.addAll(inherited);
  }

  /**
   * Begins or continues the work of a process.
   *
   * @param repeated the step of an input that is delivered again, or a former holder's late step
   * @param inputPosition the position of the event that is delivered
   */
  Work begin(StepHistory history, @Nullable RecordedStep repeated, long inputPosition) {
    String process = history.process();
    Work work = open.get(process);
    if (work == null) {
      long from =
          inherited.contains(process)
              ? Math.min(finished.before(history), history.end())
              : history.end();
      work = new Work(from, new ConcurrentHashMap<>(), new AtomicBoolean(), new AtomicLong(-1));
    }
    if (repeated != null
        && repeated.position() < work.from()
        && !isFinished(history, repeated, inputPosition)) {
      work = new Work(repeated.position(), work.executed(), work.isEndReported(), work.overtaken());
    }
    open.put(process, work);
    return work;
  }

  /**
   * Returns whether the checkpoint proves that a step's commands have run. In a log that release
   * 0.7.0 has written, a checkpoint can have passed a former holder's late step, although nobody
   * has executed that step. A process's last chain before the checkpoint therefore counts as
   * unfinished. Sending its commands again is safe if the step records their outcomes.
   */
  private boolean isFinished(StepHistory history, RecordedStep repeated, long inputPosition) {
    long resetAt = inputPosition < kept.deliveredBefore() ? kept.before() : -1;
    long before =
        repeated.step().isFromEarlierRelease() || history.isErased()
            ? finished.before()
            : Math.max(resetAt, history.chainBefore(finished.before()));
    return repeated.position() < before;
  }

  /**
   * Returns whether a reset or a deletion delivers an event again that a release before 0.9.0 may
   * have ignored, because its process had ended.
   */
  boolean wasIgnoredByEarlierRelease(StepHistory history, long position) {
    return position < kept.deliveredBefore()
        && !kept.stuck().containsKey(history.process())
        && history.firstDecision() instanceof RecordedStep first
        && first.step().startedBy() == null;
  }

  /** Returns the work that a failed call has left, if any. */
  @Nullable Work workOf(String process) {
    return open.get(process);
  }

  /** Returns whether the previous holder may have left commands that have not been resumed. */
  boolean isInherited(String process) {
    return inherited.contains(process);
  }

  void finish(String process) {
    inherited.remove(process);
    open.remove(process);
  }
}
