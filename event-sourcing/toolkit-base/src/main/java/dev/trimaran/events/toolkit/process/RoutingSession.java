package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.StoredStuck;
import dev.trimaran.events.toolkit.process.deadlines.DeadlineCompaction;
import dev.trimaran.events.toolkit.process.steps.DerivedIds;
import dev.trimaran.events.toolkit.process.steps.SubjectSource;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.Payload;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Task;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The reading half of a process manager's tenure: routes events to processes. The process of an
 * unreadable event is unknown, so that event's key is its stream.
 */
abstract class RoutingSession<E> extends LogSession {

  final OpenCommands commands = new OpenCommands();
  private final DeadlineCompaction deadlines;
  private final ProcessDefinition<?, E> definition;
  private final EventSerializer events;

  /**
   * A skipped event leaves no step, so only its request prevents its delivery when it is read
   * again.
   */
  private final Set<WorkerInput.Retry> skips = ConcurrentHashMap.newKeySet();

  RoutingSession(LogAdapter adapter, ProcessDefinition<?, E> definition, EventSerializer events) {
    super(adapter);
    this.definition = definition;
    this.events = events;
    this.deadlines =
        new DeadlineCompaction(
            streams, definition.deadlineRenames(), definition.lease(), adapter.clock);
  }

  @Override
  void recover(ProcessProgress progress, long position, List<Item> timers, List<Item> unfinished) {
    deadlines.load(progress).forEach(each -> timers.add(Recovery.timer(each)));
    for (String process : Recovery.loadCommands(streams, progress, commands)) {
      unfinished.add(Item.untimed(process, position, new Payload.Resume(null)));
    }
  }

  @Override
  void saved(ProcessProgress progress, int written) {
    deadlines.saved(progress, written);
    deadlines.takeTurn();
  }

  @Override
  public Result.OfPoll poll(boolean readsRequests) {
    Result.OfPoll result = super.poll(readsRequests);
    if (result instanceof Result.Polled) {
      deadlines.takeTurn();
    }
    return result;
  }

  @Override
  void requested(WorkerInput.Retry request) {
    if (request.skip() && request.input().isEmpty()) {
      skips.add(request);
    }
  }

  @Override
  void route(RecordedEvent event, CallMonitor monitor, List<Item> items) {
    String stream = StoredStuck.STREAM_PREFIX + event.stream();
    if (skips.contains(new WorkerInput.Retry(stream, event.position(), "", true))) {
      return;
    }
    try {
      monitor.begin(stream, event.position());
      items.addAll(monitor.run(() -> Metadata.of(event).call(() -> inputsOf(event, stream))));
    } catch (Throwable e) {
      monitor.checkNotAbandoned();
      items.add(item(stream, stream, event, new Payload.Unreadable(monitor.threw(e))));
    }
  }

  @SuppressWarnings("unchecked") // The worker reads only the definition's event classes.
  private List<Item> inputsOf(RecordedEvent event, String stream) {
    List<Item> inputs = new ArrayList<>(1);
    List<Object> values = events.read(event);
    for (int part = 0; part < values.size(); part++) {
      String process = definition.processOf(values.get(part));
      if (process != null) {
        // Other definitions may follow the same event, and event IDs are unique only in a stream.
        UUID id =
            DerivedIds.id(event.id(), definition.name() + " " + event.position() + " part " + part);
        var delivery =
            new Delivery<>(
                id,
                new Input.Happened<>((E) values.get(part)),
                event.created(),
                events.contextOf(event).causedBy(event.id()),
                Metadata.current(),
                SubjectSource.of(event));
        inputs.add(item(process, stream, event, delivery));
      }
    }
    return inputs;
  }

  private static Item item(String key, String stream, RecordedEvent event, Payload payload) {
    return new Item(
        key, stream, event.position(), WorkerClock.micros(event.created()), event.type(), payload);
  }

  @Override
  public Result.Fetched fetchBacklog(Task.FetchBacklog fetch, CallMonitor monitor) {
    StoredBacklog backlog = fetch.backlog();
    boolean isStream = backlog.obstacle() instanceof Obstacle.UnreadableEvent;
    long from = backlog.position() + (isStream && fetch.skip() ? 1 : 0);
    BacklogReader.Inputs inputs = backlogReader.read(fetch, from, monitor);
    List<Item> items = new ArrayList<>();
    if (!isStream && fetch.previous() == null) {
      String skipped = fetch.skip() && !backlog.input().isEmpty() ? backlog.input() : null;
      items.add(Item.untimed(backlog.key(), from, new Payload.Resume(skipped)));
    }
    items.addAll(inputs.items());
    return monitor.fetched(items, inputs.page());
  }
}
