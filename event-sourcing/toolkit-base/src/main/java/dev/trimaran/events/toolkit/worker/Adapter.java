package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.Task;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a worker that depends on its kind. Each method executes the {@link Task} of the same
 * name. An exception makes the worker repeat the task, except that a {@link WorkerException} stops
 * the worker.
 */
public interface Adapter {

  /** Returns the kind and the name, such as {@code handler mail}. */
  String label();

  Settings settings();

  EventLog log();

  System.Logger logger();

  /** Returns whether the application declares a data subject for any of its types. */
  boolean declaresSubjects();

  Result.Observed observe() throws Exception;

  void announce() throws Exception;

  /** Returns null if another instance was first. */
  @Nullable Session claim() throws Exception;

  void release() throws Exception;

  default void await(long position, Duration timeout) throws InterruptedException {
    log().awaitBeyond(position - 1, timeout);
  }

  /** Deletes the data that is stored outside the log, if a test has reset the log. */
  default void discardStaleData() {}

  /** Notifies the application's listeners. Calls never overlap, and are in order. */
  void report(Notice notice);

  /** Like {@link #report}, for the calls that hang now. */
  void reportHanging(List<HungCall> calls);

  /** The state of one tenure, so that a task that outlives its tenure cannot affect the next. */
  interface Session {
    Result.OfPoll poll(boolean readsRequests) throws Exception;

    Result.OfSave save(Task.Save save, List<HungCall> hung) throws Exception;

    Result.OfLoad load(CallMonitor monitor) throws Exception;

    Result.Fetched fetch(Task.Fetch fetch, CallMonitor monitor) throws Exception;

    Result deliver(Task.Delivery task, CallMonitor monitor) throws Exception;

    default void close() throws Exception {}
  }

  /** A session whose checkpoint is saved after its calls. */
  interface CallingSession extends Session {
    Result.Fetched fetchBacklog(Task.FetchBacklog fetch, CallMonitor monitor);

    Result.Fetched fetchReleased(Task.FetchReleased fetch, CallMonitor monitor);

    Result.OfCall call(Task.Call call, CallMonitor monitor);

    @Override
    default Result deliver(Task.Delivery task, CallMonitor monitor) {
      return switch (task) {
        case Task.FetchBacklog fetch -> fetchBacklog(fetch, monitor);
        case Task.FetchReleased fetch -> fetchReleased(fetch, monitor);
        case Task.Call call -> call(call, monitor);
        case Task.Commit _ -> throw new IllegalStateException("the worker has no transactions");
      };
    }
  }

  /** A session for {@link Settings.Mode#TRANSACTIONAL}. */
  interface CommittingSession extends Session {
    Result.OfCommit commit(Task.Commit commit, CallMonitor monitor) throws Exception;

    @Override
    default Result deliver(Task.Delivery task, CallMonitor monitor) throws Exception {
      if (task instanceof Task.Commit commit) {
        return commit(commit, monitor);
      }
      throw new IllegalStateException("the worker has only transactions");
    }
  }
}
