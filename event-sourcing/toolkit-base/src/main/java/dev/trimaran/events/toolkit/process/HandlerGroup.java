package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The running event handlers and process managers of one application instance. Each {@code
 * EventStore} has a group, so applications call {@code EventStore.handler} instead of using this
 * class.
 */
public final class HandlerGroup implements AutoCloseable {

  final EventLog log;
  final EventSerializer events;
  private final Map<String, HandlerWorker> running = new ConcurrentHashMap<>();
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

  void add(HandlerWorker worker) {
    running.values().removeIf(HandlerWorker::hasEnded);
    Checks.argument(
        !closed, "cannot start handler " + worker.name() + ": the event store is closed");
    Checks.argument(
        running.putIfAbsent(worker.name(), worker) == null,
        "a handler named "
            + worker.name()
            + " is already running on this EventStore, and only one of the two"
            + " would receive events: choose another name");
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

  /** Closes all handlers, but not the log. */
  @Override
  public void close() {
    closed = true;
    List<HandlerWorker> workers = List.copyOf(running.values());
    workers.forEach(HandlerWorker::beginClose);
    workers.forEach(HandlerWorker::close);
  }
}
