package dev.trimaran.events.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.codec.CommandEvents;
import dev.trimaran.events.core.codec.StoredEvent;
import dev.trimaran.events.core.index.EventLocation;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.storage.IndexView;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All events of a node, including scavenged events, which have IDs, types and tags but no payload.
 *
 * @param gone the positions of the scavenged events
 */
record WholeLog(List<RecordedEvent> events, Set<Long> gone) {

  private static final String DELETED = Long.toString(Long.MAX_VALUE);

  static WholeLog of(EventNode node) {
    List<RecordedEvent> events = new ArrayList<>();
    Set<Long> gone = new TreeSet<>();
    try {
      IndexView view = node.index().view();
      List<Entry> read = List.of();
      for (long position = 0; position < view.next(); position++) {
        EventLocation place = view.segmentAt(position).locations(position, 1).at(position);
        if (read.isEmpty() || read.getLast().index() < place.entry()) {
          read = node.raft().log().read(place.entry(), 200, 1 << 18);
        }
        Entry entry = read.get((int) (place.entry() - read.getFirst().index()));
        StoredEvent stored =
            CommandEvents.read(LogReader.command(entry), place.number(), 1).getFirst();
        events.add(
            new RecordedEvent(
                position, stored.stream(), place.revision(), stored.created(), stored.event()));
        if (stored.scavenged()) {
          gone.add(position);
        }
      }
    } catch (IOException | DecodeException e) {
      throw new AssertionError(e);
    }
    return new WholeLog(events, gone);
  }

  /** A stream's state, derived from the log. */
  private static final class Stream {
    final List<Long> positions = new ArrayList<>();
    int first;
    int maxCount;
    boolean deleted;
    boolean ended;
  }

  /** Computes from the log alone which events the scavenges should have removed. */
  Set<Long> expected() {
    Map<String, Stream> streams = new HashMap<>();
    Set<Long> expected = new TreeSet<>();
    for (RecordedEvent event : events) {
      Stream stream = streams.computeIfAbsent(event.stream(), _ -> new Stream());
      if (event.revision() == ExpectedRevision.TOMBSTONE) {
        stream.ended = true;
        continue;
      }
      if (stream.deleted) {
        stream.deleted = false;
        stream.first = stream.positions.size();
      }
      stream.positions.add(event.position());
      if (event.stream().startsWith("$$")) {
        String json = new String(event.event().data(), UTF_8);
        Stream received = streams.computeIfAbsent(event.stream().substring(2), _ -> new Stream());
        received.deleted = json.contains(DELETED) && !received.positions.isEmpty();
        received.maxCount = json.contains("$maxCount") ? Commands.MAX_COUNT : 0;
        received.first = 0;
      }
      if (event.type().equals(ScavengePoint.BEGIN)) {
        streams.forEach((name, each) ->
            expected.addAll(hidden(each, name, streams.get(name.replaceFirst("^\\$\\$", "")))));
      }
    }
    return expected;
  }

  private static List<Long> hidden(Stream stream, String name, @Nullable Stream described) {
    int size = stream.positions.size();
    int first = Math.max(stream.first, stream.maxCount == 0 ? 0 : size - stream.maxCount);
    if (name.startsWith("$$")) {
      first = described != null && described.ended ? size : size - 1;
    } else if (stream.ended || stream.deleted) {
      first = size;
    }
    return stream.positions.subList(0, Math.max(0, first));
  }
}
