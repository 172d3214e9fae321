package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkScope;
import java.util.List;

/**
 * Receives progress and failure notifications from a {@link ProcessWorker}, for metrics and alerts.
 * Except for {@link #handling}, the methods run one at a time on the worker's threads. They must
 * return quickly. Exceptions that they throw are logged.
 */
public interface ProcessListener {

  /**
   * Called on the thread that is about to pass an input to a process and to execute its commands,
   * for example to begin a span. Calls for different processes can overlap.
   *
   * @param key the ID of the process instance
   * @param type the simple name of the event's class, {@code deadline}, or {@code retry} for
   *     commands that were left unfinished
   * @param context the input's correlation ID and trace context
   */
  default WorkScope handling(String process, String key, String type, EventContext context) {
    return WorkScope.NONE;
  }

  /**
   * Called after the worker has processed events or has briefly waited for new events.
   *
   * @param process the name of the process definition
   * @param events the number of events processed since the last call
   * @param behind the number of {@linkplain Lag#inputs events and overdue deadlines} that wait
   * @param stuck the number of process instances that have failed and are waiting for {@link
   *     ProcessWorker#retry}
   */
  default void progressed(String process, int events, long behind, int stuck) {}

  /**
   * Called before each call of {@link #progressed}. A worker in the background calls both methods
   * at least about once a second while it is active, even during a slow call.
   */
  default void lagMeasured(String process, Lag lag) {}

  /**
   * Called when the worker or one of its process instances fails, and again for each failed retry.
   */
  default void failed(String process, Throwable reason) {}

  /**
   * Called when a command is rejected after its process has ended, as in {@code [Send, End]}, so
   * that the process receives no {@link Input.Refused}. The command is not retried. A crash can
   * repeat or omit this call, but the worker logs a warning at least once. By default, it calls
   * {@link #failed}.
   *
   * @param key the ID of the process instance
   */
  default void rejected(String process, String key, Object command, String reason) {
    failed(
        process,
        new IllegalStateException(ProcessReports.describeRejection(process, key, command, reason)));
  }

  /**
   * Called when a process ends because its {@linkplain ProcessDefinition#subject data was erased}.
   * The worker notices that at the process's next event or deadline, or earlier if the process is
   * stuck. A crash can repeat or omit this call, but the worker logs a warning at least once.
   *
   * @param key the ID of the process instance
   * @param commands the erased commands that are not known to be finished, each as {@code TYPE to
   *     STREAM}
   * @param deadlines the names of the deadlines that were pending
   */
  default void erased(String process, String key, List<String> commands, List<String> deadlines) {}

  /**
   * Called when the worker is no longer active, because it was closed or another worker took over.
   */
  default void ended(String process) {}

  /**
   * Called when a call has run for longer than the lease, and when it ends. The list has all such
   * calls.
   */
  default void hanging(String process, List<HungCall> calls) {}
}
