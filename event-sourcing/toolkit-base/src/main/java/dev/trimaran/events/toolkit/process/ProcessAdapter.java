package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.FencedLog;
import dev.trimaran.events.toolkit.process.steps.LostSteps;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.ProcessValues;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.ProcessLimitException;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Payload;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Task;
import dev.trimaran.events.toolkit.worker.core.Versions;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs a process manager on a {@link Worker}. Its keys are the IDs of the processes. */
final class ProcessAdapter<S, E> extends LogAdapter {
  private static final System.Logger LOG = System.getLogger(ProcessWorker.class.getName());

  /** An interrupted call is repeated without any effect, so a stop need not wait long. */
  private static final long CLOSE_TIMEOUT_MS = 2_000;

  /**
   * Parallel calls may be in a queue for one stream or connection, and then finish one after
   * another.
   */
  private static final long PARALLEL_CLOSE_TIMEOUT_MS = 10_000;

  /** The definition and dependencies of a process manager. */
  record Setup<S, E>(
      ProcessDefinition<S, E> definition,
      EventLog log,
      EventSerializer events,
      CommandHandler handler,
      List<ProcessListener> listeners,
      Consumer<Stuck> onStuck) {

    Settings settings() {
      List<String> types =
          definition.events().stream()
              .flatMap(type -> events.typesOf(type).stream())
              .distinct()
              .sorted()
              .toList();
      return new Settings(
          Settings.Mode.SERIAL,
          types,
          Versions.of(types, events::version),
          definition.lease().toMillis(),
          definition.callTimeout().toMillis(),
          definition.concurrency() == 1 ? CLOSE_TIMEOUT_MS : PARALLEL_CLOSE_TIMEOUT_MS,
          attempts -> Settings.NEVER,
          definition.concurrency());
    }
  }

  private final Setup<S, E> setup;
  private final ProcessDefinition<S, E> definition;
  private final ProcessValues json;
  private final ProcessReports reports;
  private final List<Class<?>> withoutSubject;

  ProcessAdapter(Setup<S, E> setup, WorkerClock clock, long restoredEvents) {
    super(
        new WorkerLog(setup.log(), WorkerLog.Kind.PROCESS, setup.definition().name()),
        setup.settings(),
        setup.definition().startingPoint(),
        restoredEvents,
        clock,
        setup.listeners());
    this.setup = setup;
    this.definition = setup.definition();
    this.json = definition.json(setup.events().valueMapper());
    this.reports =
        new ProcessReports(
            definition.name(), call -> post(() -> notifyListeners(call)), setup.listeners());
    this.withoutSubject = definition.classesWithoutSubject(json);
    if (settings().types().stream().anyMatch(setup.events().subjectTypes()::contains)) {
      requireSubjects();
    }
  }

  /** A step may copy an event's personal data, which an erasure finds only by its subject. */
  private void requireSubjects() {
    if (!withoutSubject.isEmpty()) {
      throw new ProcessLimitException(
          label()
              + " follows events with a data subject, so forget must know whose data it stores. Add "
              + withoutSubject.stream()
                  .map(type -> ".subject(" + type.getSimpleName() + ".class, value -> ...)")
                  .collect(Collectors.joining())
              + " to the definition. Return the person's ID, or null if the value has no personal data");
    }
  }

  @Override
  public boolean declaresSubjects() {
    return !setup.events().subjectTypes().isEmpty() || !json.subjectTypes().isEmpty();
  }

  @Override
  public System.Logger logger() {
    return LOG;
  }

  @Override
  LogSession newSession() {
    return new Steps();
  }

  @Override
  public void report(Notice notice) {
    super.report(notice);
    if (notice instanceof Notice.KeyStuck failed) {
      Stuck.explained(List.of(failed.backlog())).forEach(setup.onStuck());
    }
  }

  private final class Steps extends RoutingSession<E> {
    private final EventLog fenced = new FencedLog(log(), ProcessAdapter.this.lease.fence());
    private final StepLog steps = new StepLog(fenced, definition.name());
    private final CommandHandler handler = setup.handler().forProcesses(fenced);
    private final InstanceCache<S, E> instances = new InstanceCache<>();
    private final long claimedAt = ProcessAdapter.this.lease.lastWrite().position();
    private final ErasureWatch erasures =
        new ErasureWatch(steps, !json.subjectTypes().isEmpty(), clock);

    /**
     * For each process whose call is running or has failed, the end of its known steps before that
     * call.
     */
    private final Map<String, Long> unseen = new ConcurrentHashMap<>();

    private long checkedBefore = claimedAt;

    Steps() {
      super(ProcessAdapter.this, definition, setup.events());
    }

    @Override
    List<WorkerInput.Retry> automaticRetries(List<StoredBacklog> saved) {
      return erasures.poll(saved);
    }

    /**
     * A log without a guard can lose a holder's claim, and give the claim's revision to the next
     * holder. The former holder then passes the fence, and can fail before it has executed its late
     * step. If that step has expired a deadline, no later input leads to it. A checkpoint must
     * therefore not pass the step, so that the next tenure resumes its process.
     */
    @Override
    boolean hasLateStepBefore(long position) {
      if (steps.hasForeignStep(checkedBefore, position)) {
        return true;
      }
      checkedBefore = Math.max(checkedBefore, position);
      return false;
    }

    @Override
    public Result.OfCall call(Task.Call call, CallMonitor monitor) {
      Item item = call.item();
      if (item.payload() instanceof Payload.Unreadable(Result.Threw failure)) {
        return failure;
      }
      Result.OfCall result = run(item, monitor);
      if (result instanceof Result.Threw) {
        monitor.checkNotAbandoned();
        saveProgress(item.key(), monitor);
      }
      return result;
    }

    private void saveProgress(String process, CallMonitor monitor) {
      try {
        if (commands.workOf(process) != null || commands.isInherited(process)) {
          runner(newInstance(process), monitor).saveProgress();
        }
      } catch (RuntimeException e) {
        OpenCommands.Work work = commands.workOf(process);
        if ((work == null || work.overtaken().get() >= 0)
            && e instanceof EventLogException outage
            && outage.isTransient()) {
          throw e; // Only this record keeps the step unfinished, so the call is repeated instead.
        }
        // The process must get stuck with its own failure. Event IDs still identify its commands.
        LOG.log(Level.DEBUG, label() + " cannot store the progress of process " + process, e);
      }
    }

    private ProcessInstance<S, E> newInstance(String process) {
      var history = new StepHistory(steps, process, definition::currentDeadlineName);
      return new ProcessInstance<>(definition, json, history, setup.events());
    }

    private ProcessRunner<S, E> runner(ProcessInstance<S, E> instance, CallMonitor monitor) {
      return new ProcessRunner<>(
          instance, definition, json, handler, writes, commands, reports, monitor);
    }

    @SuppressWarnings("unchecked") // This class has created the payload.
    private StepHistory deliver(Item item, CallMonitor monitor) {
      ProcessInstance<S, E> cached = instances.take(item.key());
      var instance = cached != null ? cached : newInstance(item.key());
      StepHistory history = instance.history();
      long unseenFrom =
          unseen.computeIfAbsent(
              item.key(),
              key ->
                  cached != null
                      ? history.end()
                      : Math.max(claimedAt, instances.discardedBefore()));
      if (item.payload() instanceof Payload.Resume(var skipped)) {
        runner(instance, monitor).resume(skipped == null ? null : UUID.fromString(skipped));
      } else {
        var input = (Delivery<E>) item.payload();
        monitor.input(input.id().toString());
        if (input.source() != null) {
          requireSubjects(); // Another application may have declared the event's subject.
        }
        runner(instance, monitor).handle(input, item.position(), unseenFrom);
      }
      unseen.remove(item.key());
      // The state of an erased process may still hold the erased data.
      if (history.isErased() || history.endMarkerRevision() >= 0) {
        instances.discard(instance);
      } else {
        instances.put(item.key(), instance);
      }
      return history;
    }

    private Result.OfCall run(Item item, CallMonitor monitor) {
      try {
        monitor.begin(item.key(), item.position());
        StepHistory history = deliver(item, monitor);
        return new Result.Called(
            history.deadlines().all().stream().map(Recovery::timer).toList(), history.end());
      } catch (LostSteps e) {
        return rejected();
      } catch (MonitoredDecider.Failure e) {
        return monitor.threw(e.thrown());
      } catch (ConflictException e) {
        throw e;
      } catch (EventLogException e) {
        return switch (e.kind()) {
          case UNAVAILABLE, INDEFINITE -> throw e; // An outage affects every process.
          case DENIED, INVALID -> monitor.threw(e);
        };
      } catch (Throwable e) {
        return monitor.threw(e);
      }
    }
  }
}
