package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Payload;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Runs a process manager on a {@link Worker}. Its keys are the IDs of the processes. The process of
 * an unreadable event is unknown, so that event's key is its stream.
 */
final class ProcessAdapter<S, E> extends LogAdapter {
  static final String STREAM_PREFIX = "stream:";

  private static final System.Logger LOG = System.getLogger(ProcessWorker.class.getName());

  /** An interrupted call is repeated without any effect, so a stop need not wait long. */
  private static final long CLOSE_TIMEOUT_MS = 2_000;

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
          definition.lease().toMillis(),
          definition.callTimeout().toMillis(),
          CLOSE_TIMEOUT_MS,
          attempts -> Settings.NEVER);
    }
  }

  private final Setup<S, E> setup;
  private final ProcessDefinition<S, E> definition;
  private final JsonEvents json;

  ProcessAdapter(Setup<S, E> setup, WorkerClock clock, long restoredEvents) {
    super(
        new WorkerLog(setup.log(), WorkerLog.Kind.PROCESS, setup.definition().name()),
        setup.settings(),
        setup.definition().isFromNow(),
        restoredEvents,
        clock,
        setup.listeners());
    this.setup = setup;
    this.definition = setup.definition();
    this.json = definition.json();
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
  long lag(Notice.Progressed progress) {
    return progress.behind();
  }

  @Override
  public void report(Notice notice) {
    super.report(notice);
    if (notice instanceof Notice.KeyStuck failed) {
      WorkerLog.stuck(List.of(failed.backlog())).forEach(setup.onStuck());
    }
  }

  private Item timer(Deadline deadline) {
    String process = deadline.process();
    var delivery =
        new Delivery<E>(
            deadline.id(),
            new Input.Expired<>(process, deadline.name()),
            deadline.due(),
            deadline.cause());
    return new Item(
        process,
        process,
        deadline.position(),
        WorkerClock.micros(deadline.due()),
        deadline.name(),
        delivery);
  }

  private final class Steps extends LogSession {
    private final StepLog steps = new StepLog(log(), definition.name());
    private final InstanceCache<S, E> instances = new InstanceCache<>();

    Steps() {
      super(ProcessAdapter.this);
    }

    /**
     * Reading the events again resends their commands. An expired deadline is not delivered again,
     * so its commands are resent from the recorded steps.
     */
    @Override
    void recover(
        ProcessProgress progress, long position, List<Item> timers, List<Item> unfinished) {
      Map<String, OpenDeadlines> open = new LinkedHashMap<>();
      Set<String> recent = new LinkedHashSet<>();
      steps.readAll(
          Math.min(progress.deadlinesFrom(), progress.undoneFrom()),
          (step, event) -> {
            open.computeIfAbsent(
                    step.process(), unused -> new OpenDeadlines(definition::currentDeadlineName))
                .apply(step, event);
            if (event.position() >= progress.undoneFrom()) {
              recent.add(step.process());
            }
          });
      open.values().forEach(deadlines -> deadlines.all().forEach(each -> timers.add(timer(each))));
      recent.forEach(process ->
          unfinished.add(
              Item.untimed(process, position, new Payload.Resume(progress.undoneFrom(), null))));
    }

    @Override
    void route(RecordedEvent event, CallMonitor monitor, List<Item> items) {
      String stream = STREAM_PREFIX + event.stream();
      try {
        monitor.begin(stream, event.position());
        items.addAll(monitor.run(() -> inputsOf(event, stream)));
      } catch (Throwable e) {
        monitor.checkNotAbandoned();
        items.add(item(stream, stream, event, new Payload.Unreadable(monitor.threw(e))));
      }
    }

    @SuppressWarnings("unchecked") // The worker reads only the definition's event classes.
    private List<Item> inputsOf(RecordedEvent event, String stream) {
      List<Item> inputs = new ArrayList<>(1);
      List<Object> values = setup.events().read(event);
      for (int part = 0; part < values.size(); part++) {
        String process = definition.processOf(values.get(part));
        if (process != null) {
          // Other definitions may follow the same event, and event IDs are unique only in a stream.
          UUID id =
              DerivedIds.id(
                  event.id(), definition.name() + " " + event.position() + " part " + part);
          var delivery =
              new Delivery<>(
                  id,
                  new Input.Happened<>((E) values.get(part)),
                  event.created(),
                  setup.events().contextOf(event).causedBy(event.id()));
          inputs.add(item(process, stream, event, delivery));
        }
      }
      return inputs;
    }

    private static Item item(String key, String stream, RecordedEvent event, Payload payload) {
      return new Item(
          key,
          stream,
          event.position(),
          WorkerClock.micros(event.created()),
          event.type(),
          payload);
    }

    @Override
    public Result.Fetched fetchBacklog(Task.FetchBacklog fetch, CallMonitor monitor) {
      StoredBacklog backlog = fetch.backlog();
      boolean isStream = backlog.key().startsWith(STREAM_PREFIX) && backlog.input().isEmpty();
      long from = backlog.position() + (isStream && fetch.skip() ? 1 : 0);
      Page page =
          log()
              .read(
                  Read.matching(WorkerLog.query(types))
                      .upToDate()
                      .from(from)
                      .atMost(Math.clamp(fetch.last() + 1 - from, 1, Read.MAX_EVENTS)));
      verify();
      List<Item> items = new ArrayList<>();
      if (!isStream && fetch.previous() == null) {
        UUID skipped =
            fetch.skip() && !backlog.input().isEmpty() ? UUID.fromString(backlog.input()) : null;
        items.add(Item.untimed(backlog.key(), from, new Payload.Resume(from, skipped)));
      }
      page.events().stream()
          .filter(event -> event.position() <= fetch.last())
          .forEach(event -> route(event, monitor, items));
      items.removeIf(
          item -> !item.key().equals(backlog.key()) && !item.streamKey().equals(backlog.key()));
      return monitor.fetched(
          items,
          new Page(
              page.events(), page.end() ? fetch.last() + 1 : page.next(), page.end(), page.last()));
    }

    @Override
    @SuppressWarnings("unchecked") // This class has created the payload.
    public Result.OfCall call(Task.Call call, CallMonitor monitor) {
      Item item = call.item();
      if (item.payload() instanceof Payload.Unreadable(Result.Threw failure)) {
        return failure;
      }
      try {
        monitor.begin(item.key(), item.position());
        ProcessInstance<S, E> cached = instances.take(item.key());
        var instance =
            cached != null ? cached : new ProcessInstance<>(definition, json, steps, item.key());
        var runner =
            new ProcessRunner<>(instance, definition, json, setup.handler(), writes, monitor);
        if (item.payload() instanceof Payload.Resume resume) {
          runner.resume(resume.from(), resume.skipped());
        } else {
          runner.handle((Delivery<E>) item.payload());
        }
        instances.put(item.key(), instance);
        return new Result.Called(
            instance.deadlines().all().stream().map(ProcessAdapter.this::timer).toList(),
            instance.end());
      } catch (ProcessRunner.LostSteps e) {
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
