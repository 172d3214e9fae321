package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.decider.RetryPolicy;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import java.time.Duration;
import java.util.List;

/** Gives the simulation the production workers without their threads. */
public final class LogWorkers {

  private LogWorkers() {}

  public static Worker of(HandlerBuilder handler, WorkerClock clock) {
    return new HandlerAdapter(handler.definition(), clock, 0).newWorker();
  }

  public static <S, E> Worker of(
      ProcessDefinition<S, E> definition, EventLog log, EventSerializer events, WorkerClock clock) {
    var commands = new CommandHandler(log, events, RetryPolicy.NONE);
    var setup =
        new ProcessAdapter.Setup<>(definition, log, events, commands, List.of(), stuck -> {});
    return new ProcessAdapter<>(setup, clock, 0).newWorker();
  }

  /** Returns a process manager that retries conflicts without a delay. */
  public static <S, E> Worker of(
      ProcessDefinition<S, E> definition,
      EventStore store,
      Snapshots snapshots,
      ProcessListener listener,
      WorkerClock clock) {
    var retries = new RetryPolicy(20, Duration.ZERO, Duration.ZERO);
    var commands = new CommandHandler(store.log(), store.events(), retries, snapshots);
    var setup =
        new ProcessAdapter.Setup<>(
            definition, store.log(), store.events(), commands, List.of(listener), stuck -> {});
    return new ProcessAdapter<>(setup, clock, 0).newWorker();
  }

  public static Worker of(JobBuilder job, WorkerClock clock) {
    return new JobAdapter(job.definition(), clock, 0).newWorker();
  }
}
