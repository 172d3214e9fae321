package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A log that can be unavailable, lose replies, and lose its tail. If it is guarded, it rejects all
 * requests of an instance that has seen a lost event, as PostgreSQL and Trimaran's store do.
 */
final class SimulatedLog {

  /** The loss of all events from a position on. */
  record Loss(long timeMs, long from) {}

  private record Entry(Instant time, Consumer<MemoryEventLog> change) {}

  private final Simulation world;
  private final List<Entry> entries = new ArrayList<>();
  private Instant stamp = Instant.EPOCH;
  private MemoryEventLog memory = new MemoryEventLog(() -> stamp);

  /** The events as they were written, before any deletion, truncation or erasure. */
  private final List<RecordedEvent> written = new ArrayList<>();

  private final Map<RecordedEvent, JsonNode> parsed = new HashMap<>();

  /** The number of entries that cannot be lost. */
  private int kept;

  /** The last position that any projection has read. */
  private long projected = -1;

  private String writer = "";
  private final NavigableMap<Long, Write> writes = new TreeMap<>();
  final List<Loss> losses = new ArrayList<>();
  long downUntilMs;

  /** The view of the writers and the operator, which has no faults. */
  final EventLog direct =
      new ForwardingEventLog(memory) {
        @Override
        public AppendResult append(Append append) {
          stamp = world.wall();
          AppendResult result = memory.append(append);
          if (result instanceof AppendResult.Written stored && !stored.repeated()) {
            entries.add(new Entry(stamp, log -> log.append(append)));
            recordNewEvents();
          }
          return result;
        }

        @Override
        public AppendResult delete(String stream, ExpectedRevision expected) {
          addEntry("delete " + stream, log -> log.delete(stream, expected));
          return memory.delete(stream, expected);
        }

        @Override
        public void truncate(String stream, long before) {
          addEntry("truncate " + stream + " before " + before, log -> log.truncate(stream, before));
          memory.truncate(stream, before);
        }

        @Override
        public boolean forget(String subject) {
          addEntry("forget " + subject, log -> log.forget(subject));
          return memory.forget(subject);
        }

        @Override
        public Page read(Read read) {
          return memory.read(read);
        }
      };

  SimulatedLog(Simulation world) {
    this.world = world;
  }

  int appends() {
    return entries.size();
  }

  private void addEntry(String description, Consumer<MemoryEventLog> change) {
    world.trace(() -> description);
    stamp = world.wall();
    entries.add(new Entry(stamp, change));
  }

  private void recordNewEvents() {
    for (RecordedEvent event :
        storedFrom(written.isEmpty() ? 0 : written.getLast().position() + 1)) {
      written.add(event);
      world.trace(() -> writer + " writes " + event.position() + " " + text(event));
    }
  }

  /** Returns the position of the next event. */
  long end() {
    return memory.read(Read.matching(EventQuery.ALL).backwards().atMost(1)).last() + 1;
  }

  /** Returns the events of a stream as they were written, except those that were lost. */
  List<RecordedEvent> written(String stream) {
    return written.stream().filter(event -> event.stream().equals(stream)).toList();
  }

  /** Returns the events as they are stored, including those that only a scavenge would remove. */
  List<RecordedEvent> stored() {
    return storedFrom(0);
  }

  private List<RecordedEvent> storedFrom(long position) {
    Page page = memory.read(Read.matching(EventQuery.ALL).from(position));
    List<RecordedEvent> events = new ArrayList<>(page.events());
    if (!page.end()) {
      events.addAll(storedFrom(page.next()));
    }
    return events;
  }

  JsonNode json(RecordedEvent event) {
    return parsed.computeIfAbsent(event, _ -> JsonMapper.shared().readTree(event.event().data()));
  }

  static String text(RecordedEvent event) {
    return String.join(
        " ",
        event.stream(),
        event.type(),
        new String(event.event().data(), StandardCharsets.UTF_8),
        new String(event.event().metadata(), StandardCharsets.UTF_8),
        event.event().tags().toString());
  }

  /** Keeps only the event that a new snapshot needs. */
  void truncateBeforeLast(String stream) {
    direct.truncate(stream, written(stream).getLast().revision());
  }

  void scavenge() {
    addEntry("scavenge", MemoryEventLog::scavenge);
    memory.scavenge();
  }

  /** Protects everything so far from {@link #loseTail}. */
  void keepTail() {
    kept = entries.size();
  }

  void loseTail(int changes) {
    entries.subList(Math.max(kept, entries.size() - changes), entries.size()).clear();
    memory = new MemoryEventLog(() -> stamp);
    for (Entry entry : entries) {
      stamp = entry.time();
      entry.change().accept(memory);
    }
    long end = end();
    written.removeIf(event -> event.position() >= end);
    writes.tailMap(end).clear();
    losses.add(new Loss(world.nowMs, end));
    world.allInstances().forEach(instance -> instance.lost(end));
    world.hasProjectedLostEvent |= projected >= end;
    world.trace(() -> "the log loses its events from " + end);
  }

  /** Returns how an instance has written an event. Other writers are neither stale nor late. */
  @Nullable Write writeAt(long position) {
    return writes.get(position);
  }

  boolean isStale(long position) {
    return writeAt(position) instanceof Write write && write.isStale();
  }

  boolean isLate(long position) {
    return writeAt(position) instanceof Write write && write.isLate();
  }

  private void recordWrite(Instance instance, RecordedEvent event) {
    boolean isStale = instance.isStale(instance.job());
    boolean isLate = false;
    if (event.type().equals("ProcessProgress")) {
      isStale = instance.mayPassLostPosition(instance.job()) || repeatsStaleCheckpoint(event);
    } else if (event.type().equals("ProcessStep") || event.type().equals("Noted")) {
      // The operator's reset and deletion leave no holder.
      Write lease = writeAt(written("process:shop").getLast().position());
      isLate = lease == null || !lease.instance().equals(instance);
      world.require(
          !isLate || isStale,
          instance.name
              + " stores a "
              + event.type()
              + " in "
              + event.stream()
              + " as a former holder");
    }
    writes.put(event.position(), new Write(instance, world.nowMs, isStale, isLate));
  }

  /** A claim or a release of the lease copies the checkpoint. */
  private boolean repeatsStaleCheckpoint(RecordedEvent lease) {
    return written(lease.stream()).reversed().stream()
        .skip(1)
        .limit(1)
        .filter(previous -> isStale(previous.position()))
        .anyMatch(previous ->
            json(previous).at("/details/evidence").equals(json(lease).at("/details/evidence")));
  }

  private AppendResult appendFor(Instance instance, Append append) {
    int before = written.size();
    writer = instance.name;
    AppendResult result = direct.append(append);
    writer = "";
    for (RecordedEvent event : List.copyOf(written.subList(before, written.size()))) {
      recordWrite(instance, event);
      instance.saw(event);
      if (event.type().equals("ProcessProgress")) {
        world.parallel.checkpointed(instance, event);
        instance.wroteLease(event.position());
      }
      world.erasures.written(event, instance.job());
    }
    // A random loss rarely removes a step or a command but keeps the event that caused it.
    if (instance.kind == Shop.Kind.PROCESS && world.injects(Fault.LOST_TAIL, 60)) {
      loseTail(1 + world.random.nextInt(2));
    }
    return result;
  }

  EventLog viewOf(Instance instance) {
    int pageSize = world.random.nextBoolean() ? Read.MAX_EVENTS : 1 + world.random.nextInt(4);
    return new ForwardingEventLog(direct) {
      @Override
      public AppendResult append(Append append) {
        return request(
            instance, () -> appendFor(instance, append), EventLogException.Kind.INDEFINITE);
      }

      @Override
      public Page read(Read read) {
        return request(
            instance,
            () -> direct.read(read.atMost(Math.min(pageSize, read.maxEvents()))),
            EventLogException.Kind.UNAVAILABLE);
      }
    };
  }

  private void delayLastPage(Instance instance) {
    String urgent =
        instance.job().work().followsLog() && world.injects(Fault.LATENCY, 2)
            ? world.customers.urgentOrder()
            : null;
    if (urgent != null) {
      world.customers.pay(urgent);
      instance.suspendFor(Shop.LEASE_MS / 2);
    } else if (world.injects(Fault.LATENCY, 30)) {
      instance.suspendFor(world.random.nextLong(Shop.LEASE_MS));
    }
  }

  private <T> T request(Instance instance, Supplier<T> request, EventLogException.Kind lost) {
    instance.faultPoint();
    if (world.nowMs < downUntilMs) {
      world.nowMs += 10;
      throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "the log is down");
    }
    if (world.isGuarded && instance.hasSeenLostEvent()) {
      throw new EventLogException(EventLogException.Kind.INVALID, "the log has lost events");
    }
    T result = request.get();
    if (result instanceof Page page) {
      page.events().forEach(instance::saw);
      long last = end() - 1;
      instance.reached = Math.max(instance.reached, last);
      if (instance.kind == Shop.Kind.PROJECTION) {
        projected = Math.max(projected, last);
      }
    }
    // Events are written and deadlines pass while a reply that says "no more events" is on its way.
    if (instance.kind == Shop.Kind.PROCESS && result instanceof Page page && page.next() >= end()) {
      delayLastPage(instance);
    }
    instance.faultPoint();
    if (world.injects(Fault.LOST_REPLY, 40)) {
      world.trace(() -> instance.name + " loses a reply");
      throw new EventLogException(lost, "the reply was lost");
    }
    return result;
  }
}
