package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.Payload;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the backlogs of one tenure by a query, in one pass over the log for all keys together. */
final class BacklogReader {
  private static final int SCAN_EVENTS = 1_024;

  // Each indexed event can take a request, and the other keys wait for their turn meanwhile.
  private static final int MAX_INDEXED_EVENTS = 64;
  private static final int MAX_INDEXED_BYTES = 1 << 20;

  /** Inputs, and a page with their events. The page's {@code next} is a position. */
  record Inputs(List<Item> items, Page page) {}

  private final LogSession session;
  private final BacklogIndex index = new BacklogIndex(BacklogIndex.MAX_BYTES);

  BacklogReader(LogSession session) {
    this.session = session;
  }

  /** Frees the index, once no key has a backlog. */
  void clear() {
    index.clear();
  }

  /** Returns the next inputs of a backlog from a position on. */
  Inputs read(Task.FetchBacklog fetch, long from, CallMonitor monitor) {
    String key = fetch.backlog().key();
    long before = fetch.last() + 1;
    Inputs inputs;
    if (fetch.backlog().reason() != null || from >= before) {
      // The failed input is likely to fail again, so nothing is read ahead of it.
      inputs = route(readRange(from, before, 1), monitor);
    } else {
      inputs = readIndexed(Set.of(key), from, before, fetch.all(), monitor);
    }
    // An unreadable event may be one that a newer definition has added to this backlog.
    return select(
        inputs, item -> item.key().equals(key) || item.payload() instanceof Payload.Unreadable);
  }

  Inputs readReleased(Task.FetchReleased fetch, CallMonitor monitor) {
    Set<String> released =
        fetch.all().stream()
            .filter(each ->
                each.obstacle() instanceof Obstacle.UnreadableEvent && each.reason() == null)
            .map(StoredBacklog::key)
            .collect(Collectors.toSet());
    return select(
        readIndexed(released, fetch.from(), fetch.before(), fetch.all(), monitor),
        item -> released.contains(item.streamKey()));
  }

  /** Returns a page that has at least the events of the given keys. */
  private Inputs readIndexed(
      Set<String> keys, long from, long before, List<StoredBacklog> all, CallMonitor monitor) {
    Map<String, StoredBacklog> backlogs = new HashMap<>();
    all.forEach(each -> backlogs.put(each.key(), each));
    return switch (index.find(keys, from, before, MAX_INDEXED_EVENTS, backlogs)) {
      case BacklogIndex.Lookup.Known(var positions, long next) ->
          route(readAt(positions, next), monitor);
      case BacklogIndex.Lookup.Unknown(long end) -> {
        Inputs inputs = route(readRange(from, end, SCAN_EVENTS), monitor);
        index.add(from, inputs.page().next(), inputs.items(), backlogs);
        yield inputs;
      }
    };
  }

  private Page readRange(long from, long before, int maxEvents) {
    Read read =
        Reads.ofTypes(session.types)
            .upToDate()
            .from(from)
            .atMost(Math.clamp(before - from, 1, maxEvents));
    Page page = session.streams.log().read(read);
    return page(
        page.events().stream().filter(event -> event.position() < before).toList(),
        page.end() ? before : Math.min(before, page.next()));
  }

  /** Reads each run of adjacent positions in one request. */
  private Page readAt(List<Long> positions, long next) {
    List<RecordedEvent> events = new ArrayList<>();
    long bytes = 0;
    int first = 0;
    while (first < positions.size()) {
      long from = positions.get(first);
      int run = 1;
      while (first + run < positions.size() && positions.get(first + run) == from + run) {
        run++;
      }
      Page page = readRange(from, from + run, run);
      events.addAll(page.events());
      bytes += page.events().stream().mapToLong(event -> event.event().data().length).sum();
      if (page.next() < from + run || bytes >= MAX_INDEXED_BYTES) {
        return page(events, page.next());
      }
      first += run;
    }
    return page(events, next);
  }

  private Inputs route(Page page, CallMonitor monitor) {
    session.verify();
    List<Item> items = new ArrayList<>();
    page.events().forEach(event -> session.route(event, monitor, items));
    return new Inputs(items, page);
  }

  private static Inputs select(Inputs inputs, Predicate<Item> isWanted) {
    Page page = inputs.page();
    List<Item> own = inputs.items().stream().filter(isWanted).toList();
    Set<Long> positions = own.stream().map(Item::position).collect(Collectors.toSet());
    return new Inputs(
        own,
        page(
            page.events().stream().filter(event -> positions.contains(event.position())).toList(),
            page.next()));
  }

  private static Page page(List<RecordedEvent> events, long next) {
    return new Page(events, next, false, next);
  }
}
