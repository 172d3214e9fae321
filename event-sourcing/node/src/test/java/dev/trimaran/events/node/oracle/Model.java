package dev.trimaran.events.node.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.QueryReader;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Applies a node's log to the state of release 0.6.0, and compares the node with that state. */
final class Model {

  final ModelState state;
  final Promises promises = new Promises();

  /** The creation times of the commands that bypassed the writer of this release. */
  final Set<Long> legacyCommands = new HashSet<>();

  private final List<RecordedEvent> events = new ArrayList<>();
  private final Map<String, List<RecordedEvent>> byStream = new TreeMap<>();

  /** The result of each command, by its creation time. */
  private final Map<Long, CommandResult> results = new HashMap<>();

  /** The session and sequence number of each command, because Raft applies a command only once. */
  private final Set<ByteBuffer> proposals = new HashSet<>();

  private long applied;

  Model(int deduplicationEvents) {
    state = new ModelState(new SipHash(5, 6), deduplicationEvents);
  }

  static long created(EventCommand command) {
    return switch (command) {
      case EventCommand.Append append -> append.created();
      case EventCommand.Tombstone tombstone -> tombstone.created();
      case EventCommand.Import imported -> imported.created();
    };
  }

  /** Returns false if the node is behind the model, as it is after a crash. */
  boolean catchUp(EventNode node) {
    try {
      while (applied < node.raft().applied()) {
        Entry entry = node.raft().log().read(++applied);
        if (entry.kind() == EntryKind.COMMAND
            && proposals.add(ByteBuffer.wrap(entry.data(), 1, 16))) {
          apply(LogReader.command(entry));
        }
      }
    } catch (IOException | DecodeException e) {
      throw new AssertionError(e);
    }
    return applied == node.raft().applied();
  }

  private void apply(ByteBuffer bytes) throws DecodeException {
    EventCommand command = CommandCodec.decodeToDecide(bytes);
    EventSink sink =
        (position, number, stream, revision, event) -> {
          long created =
              command instanceof EventCommand.Import imported
                  ? imported.events().get(number).created()
                  : created(command);
          events.add(new RecordedEvent(position, stream, revision, created, event));
          byStream.computeIfAbsent(stream, _ -> new ArrayList<>()).add(events.getLast());
          promises.recorded(
              events.getLast(),
              command instanceof EventCommand.Import || legacyCommands.contains(created(command)));
        };
    results.put(created(command), state.apply(command, CommandCodec.version(bytes), sink));
  }

  Set<String> streams() {
    return byStream.keySet();
  }

  void compareResult(EventCommand command, CommandResult result) {
    assertThat(result).as("the result of a command").isEqualTo(results.get(created(command)));
  }

  void compareStream(EventNode node, String stream, long nowMillis, Direction direction)
      throws IOException {
    StreamState head = state.state(stream);
    StreamMetadata limits = state.metadata(stream);
    assertThat(node.reader().state(stream)).as("the head of %s", stream).isEqualTo(head);
    assertThat(node.reader().metadata(stream)).as("the head of %s", stream).isEqualTo(limits);
    List<RecordedEvent> all = byStream.getOrDefault(stream, List.of());
    var selection = node.heads().scavenged(stream);
    assertThat(positions(all, event -> selection.contains(event.revision(), event.created())))
        .as("the selection of scavenges in %s", stream)
        .isEqualTo(positions(all, this::isSelected));
    List<RecordedEvent> read = new ArrayList<>();
    long from = direction == Direction.FORWARDS ? 0 : Long.MAX_VALUE;
    for (boolean end = false; !end; ) {
      EventReader.StreamPage page = node.reader().readStream(stream, from, direction, 9, 1 << 20);
      read.addAll(page.events());
      from = page.next();
      end = page.end();
    }
    Set<Long> returned = Set.copyOf(positions(read, event -> true));
    promises.check(stream, all, returned, this::isSelected, nowMillis);
    compareRead(
        read,
        direction,
        all,
        event ->
            head.kind() == StreamState.Kind.LIVE
                && event.revision() >= limits.first(head.revision())
                && event.created() >= limits.oldestMillis(nowMillis));
  }

  void compareQuery(EventNode node, EventQuery query, Direction direction) throws IOException {
    List<RecordedEvent> read = new ArrayList<>();
    long from = direction == Direction.FORWARDS ? 0 : Long.MAX_VALUE;
    for (boolean end = false; !end; ) {
      QueryReader.MatchPage page = node.queries().readMatching(query, from, direction, 25, 1 << 20);
      read.addAll(page.events());
      from = page.next();
      end = page.end();
    }
    compareRead(
        read,
        direction,
        events,
        event ->
            !StreamNames.isSystem(event.stream(), event.type()) && query.matches(event.event()));
  }

  /** A selected event is hidden, whether or not it has been removed yet. */
  private void compareRead(
      List<RecordedEvent> read,
      Direction direction,
      List<RecordedEvent> all,
      Predicate<RecordedEvent> isVisible) {
    List<Long> actual =
        positions(direction == Direction.FORWARDS ? read : read.reversed(), event -> true);
    assertThat(actual)
        .as("the events of a read")
        .isEqualTo(positions(all, isVisible.and(event -> !isSelected(event))));
  }

  private boolean isSelected(RecordedEvent event) {
    return state.scavenge().removed().isRemoved(event.stream(), event.revision(), event.created());
  }

  private static List<Long> positions(List<RecordedEvent> events, Predicate<RecordedEvent> filter) {
    return events.stream().filter(filter).map(RecordedEvent::position).toList();
  }
}
