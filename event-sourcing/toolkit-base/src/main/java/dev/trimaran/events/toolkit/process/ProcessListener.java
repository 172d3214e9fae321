package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.status.HungCall;
import java.util.List;

/**
 * Receives progress and failure notifications from a {@link ProcessWorker}, for metrics and alerts.
 * The methods run one at a time on the worker's threads, and must return quickly. Exceptions that
 * they throw are logged.
 */
public interface ProcessListener {

  /**
   * Called after the worker has processed events or has briefly waited for new events.
   *
   * @param process the name of the process definition
   * @param events the number of events processed since the last call
   * @param behind the number of events, across all streams, that the worker has not read yet
   * @param stuck the number of process instances that have failed and are waiting for {@link
   *     ProcessWorker#retry}
   */
  default void progressed(String process, int events, long behind, int stuck) {}

  /**
   * Called when the worker or one of its process instances fails, and again for each failed retry.
   */
  default void failed(String process, Throwable reason) {}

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
