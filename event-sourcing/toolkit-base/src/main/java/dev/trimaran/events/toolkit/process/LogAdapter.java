package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.checkpoint.StartingPoint;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLease;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.Adapter;
import dev.trimaran.events.toolkit.worker.LagMeter;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Settings;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The adapter of an event handler, a process manager or a job, whose lease is stored in the log.
 */
abstract class LogAdapter implements Adapter {
  final WorkerLog streams;
  final WorkerLease lease;
  final WorkerClock clock;
  private final Settings settings;
  private final List<? extends ProcessListener> listeners;
  private final DueTimes dueTimes = new DueTimes();
  private LagMeter meter;
  private volatile @Nullable Worker worker;

  LogAdapter(
      WorkerLog streams,
      Settings settings,
      StartingPoint startingPoint,
      long restoredEvents,
      WorkerClock clock,
      List<? extends ProcessListener> listeners) {
    this.streams = streams;
    this.settings = settings;
    this.clock = clock;
    this.listeners = listeners;
    this.meter = new LagMeter(streams.log(), clock);
    this.lease = new WorkerLease(streams, settings.types(), startingPoint, restoredEvents);
  }

  abstract LogSession newSession();

  Worker newWorker() {
    var created = new Worker(this, clock, ConcurrentHashMap.newKeySet());
    worker = created;
    return created;
  }

  /** Runs a call's report in turn with the worker's notices. */
  void post(Runnable report) {
    Objects.requireNonNull(worker).post(report);
  }

  /** Measures the lag from the state of the active instance, or else from the checkpoint. */
  static Optional<Lag> lagOf(Worker worker) {
    var adapter = (LogAdapter) worker.adapter();
    long nowUs = WorkerClock.micros(adapter.clock.wall().instant());
    return worker
        .query(core -> core.remaining(nowUs).filter(_ -> core.isActive()))
        .map(remaining -> LagMeter.measure(adapter.log(), adapter.clock, remaining))
        .or(() ->
            StoredWorker.read(adapter.streams)
                .flatMap(stored -> stored.lag(adapter.clock, adapter.dueTimes)));
  }

  @Override
  public String label() {
    return streams.label();
  }

  @Override
  public Settings settings() {
    return settings;
  }

  @Override
  public EventLog log() {
    return streams.log();
  }

  @Override
  public Result.Observed observe() {
    return lease.observe(WorkerClock.micros(clock.wall().instant()));
  }

  @Override
  public void announce() {
    lease.announce(settings.versions());
  }

  @Override
  public Adapter.@Nullable Session claim() {
    return lease.claim() ? newSession() : null;
  }

  @Override
  public void release() {
    lease.release();
  }

  @Override
  public void report(Notice notice) {
    String name = streams.name();
    if (notice instanceof Notice.Progressed progress && !listeners.isEmpty()) {
      Lag lag = meter.report(progress, progress.remaining());
      notifyListeners(listener -> listener.lagMeasured(name, lag));
      notifyListeners(
          listener -> listener.progressed(name, progress.events(), lag.inputs(), progress.stuck()));
    } else if (notice instanceof Notice.Failure failure) {
      notifyListeners(listener -> listener.failed(name, failure.cause()));
    } else if (notice instanceof Notice.Ended) {
      meter = new LagMeter(log(), clock);
      notifyListeners(listener -> listener.ended(name));
    } else if (notice instanceof Notice.FromCall(Runnable report)) {
      report.run();
    }
  }

  @Override
  public void reportHanging(List<HungCall> calls) {
    notifyListeners(listener -> listener.hanging(streams.name(), calls));
  }

  void notifyListeners(Consumer<ProcessListener> call) {
    notifyEach(listeners, call);
  }

  <L> void notifyEach(List<? extends L> all, Consumer<L> call) {
    for (L listener : all) {
      try {
        call.accept(listener);
      } catch (RuntimeException | Error e) {
        logger().log(Level.WARNING, "a listener of " + label() + " threw an exception", e);
      }
    }
  }
}
