package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.StartingPoint;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLease;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.schedule.JobLog;
import dev.trimaran.events.toolkit.process.schedule.JobState;
import dev.trimaran.events.toolkit.process.schedule.Schedule;
import dev.trimaran.events.toolkit.process.steps.FencedLog;
import dev.trimaran.events.toolkit.process.steps.LostSteps;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.WorkScopes;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Payload;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.Task;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scheduled job on a {@link Worker}. The job is the only key, and its next period is the
 * only deadline. Every input has the same effect: it reads the {@link JobState}, and executes the
 * run that is unfinished or due. A repeated or early input is therefore harmless.
 */
final class JobAdapter extends LogAdapter {

  private static final System.Logger LOG = System.getLogger(JobWorker.class.getName());
  private static final Check CHECK = new Check(true);

  /**
   * The job counts as stuck until its retry has returned, so a retry must not begin another run.
   */
  private static final Check RETRY = new Check(false);

  private record Check(boolean mayBegin) implements Payload.ProcessInput {}

  /** A job as {@link JobBuilder} describes it. */
  record Definition(
      WorkerLog streams,
      JobFunction function,
      Schedule schedule,
      boolean runsAllMissed,
      boolean declaresSubjects,
      List<JobListener> listeners,
      Settings settings) {}

  private final Definition definition;
  private final String name;

  /** The key of a successful run that is not stored yet, so that an outage does not repeat it. */
  private volatile @Nullable UUID succeeded;

  JobAdapter(Definition definition, WorkerClock clock, long restoredEvents) {
    super(
        definition.streams(),
        definition.settings(),
        StartingPoint.NOW,
        restoredEvents,
        clock,
        definition.listeners());
    this.definition = definition;
    this.name = streams.name();
  }

  /** Stores the time of the first start, from which on periods count as missed. */
  void prepare() {
    new WorkerLease(streams, settings().types(), StartingPoint.NOW, 0).prepare();
    new JobLog(streams).update(stored -> stored.map(JobLog.Stored::state).orElseGet(this::first));
  }

  private JobState first() {
    return JobState.first(definition.schedule(), definition.runsAllMissed(), now());
  }

  private Instant now() {
    return clock.wall().instant().truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public boolean declaresSubjects() {
    return definition.declaresSubjects();
  }

  @Override
  public System.Logger logger() {
    return LOG;
  }

  /**
   * Signals are rare. A job that read after each new event would cost as much as a busy handler.
   */
  @Override
  public void await(long position, Duration timeout) throws InterruptedException {
    Thread.sleep(timeout);
  }

  @Override
  LogSession newSession() {
    return new Runs();
  }

  private void notifyJobListeners(Consumer<JobListener> call) {
    post(() -> notifyEach(definition.listeners(), call));
  }

  private final class Runs extends LogSession {
    private final JobLog states =
        new JobLog(streams, new FencedLog(log(), JobAdapter.this.lease.fence()));

    /** The time from which the pending deadline was computed. */
    private volatile Instant plannedAt = now();

    Runs() {
      super(JobAdapter.this);
    }

    @Override
    void recover(
        ProcessProgress progress, long position, List<Item> timers, List<Item> unfinished) {
      unfinished.add(Item.untimed(name, position, CHECK));
    }

    @Override
    void route(RecordedEvent signal, CallMonitor monitor, List<Item> items) {
      items.add(Item.untimed(name, signal.position(), CHECK));
    }

    @Override
    public Result.Fetched fetchBacklog(Task.FetchBacklog fetch, CallMonitor monitor) {
      return monitor.fetched(
          List.of(Item.untimed(name, fetch.backlog().position(), RETRY)),
          new Page(List.of(), fetch.last() + 1, true, fetch.last()));
    }

    /** After the clock was set back, the next tenure computes the deadline again. */
    @Override
    public Result.OfPoll poll(boolean readsRequests) {
      return now().plus(JobState.MAX_SKEW).isBefore(plannedAt)
          ? rejected()
          : super.poll(readsRequests);
    }

    @Override
    public Result.OfCall call(Task.Call call, CallMonitor monitor) {
      try {
        JobState state =
            update(old -> call.item().payload().equals(CHECK) ? old.begin(name, now()) : old);
        JobState.Run run = state.unfinished();
        if (run != null) {
          var details = new JobCall(name, run.period(), run.key(), call.attempt());
          Result.Threw failure =
              run.key().equals(succeeded) ? null : execute(details, call.item(), monitor);
          if (failure != null) {
            return failure;
          }
          succeeded = run.key();
          state = update(old -> old.succeed(run, now()));
          succeeded = null;
        }
        plannedAt = now();
        return new Result.Called(state.nextWork(plannedAt).map(this::timer).stream().toList(), 0);
      } catch (LostSteps _) {
        return rejected();
      }
    }

    private JobState update(UnaryOperator<JobState> change) {
      JobState state =
          states.update(stored -> {
            JobState old =
                stored
                    .map(each -> each.state().rewind(now(), each.time()))
                    .orElseGet(JobAdapter.this::first);
            return adopt(change.apply(adopt(old)));
          });
      notifyJobListeners(listener -> listener.statusChanged(JobStatus.of(name, state, List.of())));
      return state;
    }

    private JobState adopt(JobState state) {
      return state.adopt(definition.schedule(), definition.runsAllMissed(), now());
    }

    private Item timer(Instant due) {
      return new Item(name, name, 0, WorkerClock.micros(due), "run", CHECK);
    }

    /** The run is the cause of its events, so they do not get the metadata of a request. */
    private Result.@Nullable Threw execute(JobCall call, Item item, CallMonitor monitor) {
      EventContext context = EventContext.NONE.causedBy(call.idempotencyKey());
      var scopes =
          new WorkScopes(
              definition.listeners(),
              listener -> listener.handling(name, call.period().toString(), "run", context));
      try {
        monitor.begin(name, item.position());
        monitor.run(() ->
            context.call(() -> {
              definition.function().run(call);
              return call;
            }));
      } catch (Throwable e) {
        scopes.failed(e);
        monitor.input(call.idempotencyKey().toString());
        return monitor.threw(e);
      } finally {
        monitor.pause();
        scopes.close();
      }
      notifyJobListeners(listener -> listener.succeeded(call));
      return null;
    }
  }
}
