package dev.trimaran.events.core.state;

import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.condition.TaggedEvents;
import dev.trimaran.events.core.model.AppendCondition;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.stream.StreamRow;
import dev.trimaran.events.core.table.Rows;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A command with everything that it needs from the table, so that applying it reads nothing from
 * disk. Other commands may be applied in between, provided that their rows are still among the
 * changed rows when this command is applied.
 */
public final class LoadedCommand {

  private final EventCommand command;
  private final Map<String, StreamRow> streams = new HashMap<>(4);

  /**
   * For each item of the condition, the position of a matching event, if there was one. The first
   * item with a match decides, so the array ends with that item.
   */
  private long[] matches = {};

  private long maxRows;

  private LoadedCommand(EventCommand command) {
    this.command = command;
  }

  public static <X extends Exception> LoadedCommand load(
      EventCommand command, RowKeys keys, Rows<X> rows) throws X {
    var loaded = new LoadedCommand(command);
    for (StreamAppend write : writes(command)) {
      loaded.loadStream(write.stream(), keys, rows);
      if (StreamNames.isMetadata(write.stream())) {
        loaded.loadStream(StreamNames.describedStream(write.stream()), keys, rows);
      }
      loaded.maxRows += maxRows(write);
    }
    if (command instanceof EventCommand.Append append && append.condition() != null) {
      List<EventQuery.Item> items = append.condition().none().items();
      loaded.matches = new long[items.size()];
      for (int i = 0; i < items.size(); i++) {
        loaded.matches[i] =
            items.get(i).isEmpty()
                ? TaggedEvents.NONE
                : new TaggedEvents<>(keys, rows).match(items.get(i), append.condition().after());
        if (loaded.matches[i] != TaggedEvents.NONE) {
          loaded.matches = Arrays.copyOf(loaded.matches, i + 1);
          break;
        }
      }
    }
    return loaded;
  }

  private <X extends Exception> void loadStream(String name, RowKeys keys, Rows<X> rows) throws X {
    if (!streams.containsKey(name)) {
      streams.put(name, StreamRow.read(name, keys, rows));
    }
  }

  /** Returns the events of any kind of command, by stream. */
  public static List<StreamAppend> writes(EventCommand command) {
    return switch (command) {
      case EventCommand.Append append -> append.writes();
      case EventCommand.Tombstone tombstone ->
          List.of(write(tombstone.stream(), CommandCodec.tombstoneEvent(tombstone.id())));
      case EventCommand.Import imported ->
          imported.events().stream().map(each -> write(each.stream(), each.event())).toList();
    };
  }

  private static StreamAppend write(String stream, ProposedEvent event) {
    return new StreamAppend(stream, ExpectedRevision.ANY, List.of(event));
  }

  /** Estimates how many rows a write changes if all of its names are new. */
  public static long maxRows(StreamAppend write) {
    long rows = 2;
    String type = "";
    for (ProposedEvent event : write.events()) {
      if (!event.type().equals(type)) {
        type = event.type();
        rows++;
      }
      if (!event.tags().isEmpty()) {
        rows += 1 + event.tags().size();
      }
    }
    return rows;
  }

  public long maxRows() {
    return maxRows;
  }

  public EventCommand command() {
    return command;
  }

  Collection<StreamRow> rows() {
    return streams.values();
  }

  StreamRow row(String stream) {
    return Objects.requireNonNull(streams.get(stream));
  }

  /** Returns the state of one of the command's streams. */
  StreamState state(String stream) {
    return StreamNames.isMetadata(stream)
        ? row(stream).stateAsMetadataOf(row(StreamNames.describedStream(stream)))
        : row(stream).state();
  }

  /**
   * Returns the position of an event that violates the command's condition, or {@link
   * TaggedEvents#NONE}.
   *
   * @param last the position of the last event that is not a system event
   */
  long violation(AppendCondition condition, TaggedEvents<RuntimeException> changed, long last) {
    if (last <= condition.after()) {
      return TaggedEvents.NONE;
    }
    for (int i = 0; i < matches.length; i++) {
      EventQuery.Item item = condition.none().items().get(i);
      long recent = item.isEmpty() ? last : changed.match(item, condition.after());
      Direction order = item.tags().isEmpty() ? Direction.BACKWARDS : Direction.FORWARDS;
      long found = TaggedEvents.nearer(matches[i], recent, order);
      if (found != TaggedEvents.NONE) {
        return found;
      }
    }
    return matches.length == 0 ? last : TaggedEvents.NONE;
  }
}
