package dev.trimaran.events.toolkit.process.checkpoint;

import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.FailureText;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.util.List;

/**
 * Removes messages, which may quote personal data, from the reasons that a checkpoint already has.
 */
public final class StuckReasons {

  private StuckReasons() {}

  /** Redacts the reasons if the worker may handle personal data. This method may read the log. */
  public static List<StoredBacklog> revise(List<StoredBacklog> backlogs, CallMonitor monitor) {
    return backlogs.stream()
        .map(each ->
            each.reason() == null || each.reason().equals(ProcessProgress.RESUMING)
                ? each
                : each.withReason(monitor.personalData().revise(each.reason(), each.position())))
        .toList();
  }

  public static ProcessProgress redact(ProcessProgress progress) {
    return new ProcessProgress(
        progress.owner(),
        progress.position(),
        progress.deadlinesFrom(),
        progress.undoneFrom(),
        redact(progress.stuck()),
        progress.details());
  }

  public static WorkerLog.State redact(WorkerLog.State state) {
    return new WorkerLog.State(state.types(), redact(state.stuck()), state.resuming());
  }

  private static List<StoredStuck> redact(List<StoredStuck> stuck) {
    return stuck.stream()
        .map(
            each -> new StoredStuck(each.key(), each.position(), FailureText.redact(each.reason())))
        .toList();
  }
}
