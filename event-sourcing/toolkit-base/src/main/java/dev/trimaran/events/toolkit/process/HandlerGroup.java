package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.worker.RunningWorker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The running event handlers, jobs and process managers of one application instance. Each {@code
 * EventStore} has a group, so applications call {@code EventStore.handler} instead of using this
 * class.
 */
public final class HandlerGroup implements AutoCloseable {

  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

  final EventLog log;
  final EventSerializer events;
  private final Map<WorkerLog, RunningWorker> running = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /** Weak, so that closed workers do not accumulate. A running worker's threads refer to it. */
  private final Set<ProcessWorker<?, ?>> processes = Collections.newSetFromMap(new WeakHashMap<>());

  /** Creates an empty group. */
  public HandlerGroup(EventLog log, EventSerializer events) {
    this.log = log;
    this.events = events;
  }

  /** Begins the definition of a handler that reports to the given listeners. */
  public HandlerBuilder handler(String name, List<HandlerListener> listeners) {
    return new HandlerBuilder(
        this, new WorkerLog(log, WorkerLog.Kind.HANDLER, name), List.copyOf(listeners));
  }

  /** Begins the definition of a job that reports to the given listeners. */
  public JobBuilder job(
      String name, JobFunction function, InstantSource clock, List<JobListener> listeners) {
    return new JobBuilder(
        this, new WorkerLog(log, WorkerLog.Kind.JOB, name), function, clock, listeners);
  }

  /** Runs a worker's start, and closes the worker if that fails. */
  void start(WorkerLog streams, RunningWorker worker, Runnable start) {
    running.values().removeIf(each -> each.runner().isClosed());
    try {
      Checks.argument(!closed, "cannot start " + streams.label() + ": the event store is closed");
      Checks.argument(
          running.putIfAbsent(streams, worker) == null,
          ("a %s named %s is already running on this EventStore, and only one of the two"
                  + " would be called: choose another name")
              .formatted(streams.kind().word, streams.name()));
      start.run();
    } catch (RuntimeException e) {
      worker.runner().close(false);
      throw e;
    }
    worker.runner().awaitJoined(JOIN_TIMEOUT);
  }

  /** Registers a worker for {@link #closeProcesses}. */
  public void addProcess(ProcessWorker<?, ?> worker) {
    synchronized (processes) {
      processes.add(worker);
    }
  }

  /** Closes the process managers that have been started, which releases their leases. */
  public void closeProcesses() {
    List<ProcessWorker<?, ?>> workers;
    synchronized (processes) {
      workers = List.copyOf(processes);
    }
    workers.stream().filter(ProcessWorker::isStarted).forEach(ProcessWorker::close);
  }

  /** Closes all handlers and jobs, but not the log. */
  @Override
  public void close() {
    closed = true;
    List<RunningWorker> workers = List.copyOf(running.values());
    workers.forEach(RunningWorker::beginClose);
    workers.forEach(RunningWorker::close);
  }
}
