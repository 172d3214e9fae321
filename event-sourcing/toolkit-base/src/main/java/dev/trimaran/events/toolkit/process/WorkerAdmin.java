package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.status.Lag;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Inspects and controls the workers of one kind. It needs neither their code nor a running
 * instance. For projections, call {@code Projector.admin(dataSource)}.
 *
 * <pre>{@code
 * WorkerAdmin admin = WorkerAdmin.processes(store.log());
 * Duration age = admin.lag("payment").orElseThrow().age();
 * List<Stuck> retried = admin.retryAll("payment");
 * }</pre>
 *
 * <p>Each method throws {@link IllegalArgumentException} if there is no worker with the given name.
 * Applications should not implement this interface, because releases may add methods.
 */
public interface WorkerAdmin {

  /** Returns an instance for the event handlers of a log. */
  static WorkerAdmin handlers(EventLog log) {
    return new LogAdmin(log, WorkerLog.Kind.HANDLER);
  }

  /**
   * Returns an instance for the process managers of a log. It lists a process manager whose
   * checkpoint release 0.4.0 stored only after that worker has started again.
   */
  static WorkerAdmin processes(EventLog log) {
    return new LogAdmin(log, WorkerLog.Kind.PROCESS);
  }

  /** Returns an instance for the scheduled jobs of a log. */
  static JobAdmin jobs(EventLog log) {
    return new StoredJobs(new LogAdmin(log, WorkerLog.Kind.JOB));
  }

  /** Returns the status of every worker that has a checkpoint, ordered by name. */
  List<WorkerStatus> list();

  /** Returns the status of a worker. */
  WorkerStatus status(String name);

  /**
   * Measures how far a worker's last checkpoint is behind now. The result is empty for a projection
   * if this instance lacks the projection's log, and for a checkpoint of release 0.4.0 that lacks
   * the event types.
   */
  Optional<Lag> lag(String name);

  /**
   * Returns the pending deadlines of a process manager, soonest first. The cost grows with the
   * number of all pending deadlines. Other kinds of worker have no deadlines.
   *
   * @param dueBy the latest due time to include: {@code Instant.now()} for the overdue deadlines,
   *     or {@code Instant.MAX} for all
   * @param limit the maximum number of deadlines to return, which must not be negative
   */
  default List<PendingDeadline> deadlines(String name, Instant dueBy, int limit) {
    var _ = status(name);
    return List.of();
  }

  /** Returns the pending deadlines of one process, soonest first. An unknown process has none. */
  default List<PendingDeadline> deadlines(String name, String process) {
    return deadlines(name, Instant.MAX, Integer.MAX_VALUE).stream()
        .filter(deadline -> deadline.process().equals(process))
        .toList();
  }

  /**
   * Requests that a stuck stream or process be retried. The request is stored, and this method does
   * not wait for the worker to execute it.
   *
   * @return the failure that is retried
   * @throws IllegalArgumentException if the key is not stuck
   */
  Stuck retry(String name, String key);

  /**
   * Like {@link #retry}, but for every stream or process that is stuck now.
   *
   * @return the failures that are retried, or an empty list if nothing is stuck
   */
  List<Stuck> retryAll(String name);

  /**
   * Like {@link #retry}, but omits the failed event or deadline. If a command of a process has
   * failed, the process keeps its decision, and the decision's remaining commands are omitted.
   *
   * @throws IllegalStateException if it is unknown which input has failed; a retry determines that
   */
  Stuck skip(String name, String key);

  /**
   * Like {@link #skip}, but for every stream or process that is stuck now. A key whose failed input
   * is unknown stays stuck.
   *
   * @return the failures whose inputs are skipped
   */
  List<Stuck> skipAll(String name);

  /**
   * Makes a worker start again at the first event of the log, even if it is running or had started
   * from now. A handler repeats its calls with the same idempotency keys. A projection's tables are
   * deleted and filled again. A process keeps its state, and receives only inputs that are new to
   * it.
   */
  void reset(String name);

  /**
   * Deletes the checkpoint of a worker that has been removed or renamed, and a projection's tables.
   * The steps of processes stay in the log. A handler or process manager that is still running
   * stops. If it is started again, it is a new worker.
   *
   * @throws IllegalStateException if a projection is still running, because it would start again
   */
  void delete(String name);

  /**
   * Erases the steps of a process, which hold its remembered records and its commands. Only an end
   * marker with the process's ID remains, so the process ignores all later events. The worker may
   * be running. After a failure, call this method again.
   *
   * <p><b>The data stays in the log until the next scavenge.</b> Run {@code trimaran stream
   * scavenge}, or call {@code scavenge()} on a PostgreSQL, embedded or in-memory log.
   *
   * @param force whether to end a running process, and to drop its deadlines and unfinished
   *     commands. A worker that is already executing a step's commands can still complete them
   * @throws IllegalArgumentException if the process has no steps
   * @throws IllegalStateException if {@code force} is false, and the process is running or has
   *     commands that the worker has not yet recorded as finished
   * @throws UnsupportedOperationException if the workers are not process managers
   */
  default ErasedProcesses erase(String name, String process, boolean force) {
    throw StepErasure.unsupported();
  }

  /**
   * Like {@link #erase}, but for every process that has ended. This method reads all steps of the
   * process manager, and never ends a running process.
   *
   * @param force whether to drop the unfinished commands of an ended process. Otherwise the process
   *     keeps its steps, and the result lists it as {@linkplain ErasedProcesses#unfinished
   *     unfinished}
   */
  default ErasedProcesses eraseEnded(String name, boolean force) {
    throw StepErasure.unsupported();
  }
}
