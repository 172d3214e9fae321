package dev.trimaran.events.node.machine;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.core.state.LoadedCommand;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.node.model.IndexSink;
import dev.trimaran.events.node.table.EventTable;
import dev.trimaran.events.node.table.TableContext;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that will be applied next, with their rows. */
final class Batch {

  private record Loaded(long index, LoadedCommand command) {}

  private final Deque<Loaded> commands = new ArrayDeque<>();
  private final long maxBytes;

  Batch(TableContext context) {
    this.maxBytes = context.bufferBytes() / 2;
  }

  /** Loads at least one of the entries, and returns their number. */
  int load(List<Entry> entries, RowKeys keys, EventTable table) throws IOException {
    commands.clear();
    int count = 0;
    for (long bytes = 0; count < entries.size() && bytes <= maxBytes; count++) {
      Entry entry = entries.get(count);
      EventCommand command = entry.kind() == EntryKind.COMMAND ? tryDecode(entry) : null;
      if (command != null) {
        LoadedCommand loaded = LoadedCommand.load(command, keys, table);
        commands.add(new Loaded(entry.index(), loaded));
        bytes += entry.data().length + loaded.maxRows() * ChangedRows.ROW_BYTES;
      }
    }
    return count;
  }

  private static @Nullable EventCommand tryDecode(Entry entry) {
    try {
      return CommandCodec.decodeToDecide(LogReader.command(entry));
    } catch (DecodeException | IllegalArgumentException e) {
      return null; // Either the Raft node skips the entry, or apply() reports it.
    }
  }

  /** Applies the command of a log entry, and passes its events to an index. */
  EventResult apply(
      long index, ByteBuffer command, EventState state, EventTable table, IndexSink sink) {
    while (!commands.isEmpty() && commands.element().index < index) {
      commands.remove(); // The Raft node has skipped a duplicate.
    }
    try {
      LoadedCommand loaded =
          !commands.isEmpty() && commands.element().index == index
              ? commands.remove().command
              : LoadedCommand.load(CommandCodec.decodeToDecide(command), state.keys(), table);
      return new EventResult(
          state.apply(
              loaded,
              CommandCodec.version(command),
              table.changed(),
              (number, event) -> sink.recorded(index, number, event)));
    } catch (DecodeException e) {
      throw new InvariantViolation(
          "cannot decode command " + index + " in the log: " + e.getMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
