package dev.trimaran.events.node.machine;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.core.state.LoadedCommand;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.node.model.DiskReads;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The commands that will be applied next, with their rows. */
final class Batch {

  /** Exactly one of {@code command} and {@code read} is set. */
  private record Loaded(
      long index,
      @Nullable LoadedCommand command,
      @Nullable CompletableFuture<LoadedCommand> read) {

    LoadedCommand get() {
      return command != null ? command : requireNonNull(read).resultNow();
    }
  }

  private static final CompletableFuture<?> NO_READS = CompletableFuture.completedFuture(true);

  private final Deque<Loaded> commands = new ArrayDeque<>();
  private final long maxBytes;
  private final Executor pool;

  /** The number of entries in the batch, including those without a command. */
  private int count;

  /** The background reads of a postponed batch. No row changes before they have all finished. */
  private CompletableFuture<?> reads = NO_READS;

  Batch(TableContext context) {
    this.maxBytes = context.bufferBytes() / 2;
    this.pool = context.world().loops()::offload;
  }

  /**
   * Loads at least one of the entries, and returns their number.
   *
   * @param retry null if the caller may wait for the disk. Otherwise, rows that are not in memory
   *     are read concurrently in the background. The result is 0 until the reads have finished,
   *     which runs {@code retry}
   */
  int load(List<Entry> entries, RowKeys keys, EventTable table, @Nullable Runnable retry)
      throws IOException {
    if (reads == NO_READS) {
      reads = select(entries, keys, table, retry == null);
      if (reads != NO_READS) {
        reads.whenComplete((_, failure) -> requireNonNull(retry).run());
      }
    }
    if (!reads.isDone()) {
      return 0;
    }
    try {
      reads.join();
      return count;
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e;
    } finally {
      reads = NO_READS;
    }
  }

  private CompletableFuture<?> select(
      List<Entry> entries, RowKeys keys, EventTable table, boolean mayWait) throws IOException {
    commands.clear();
    count = 0;
    CompletableFuture<?> started = NO_READS;
    for (long bytes = 0; count < entries.size() && bytes <= maxBytes; count++) {
      Entry entry = entries.get(count);
      EventCommand command = entry.kind() == EntryKind.COMMAND ? tryDecode(entry) : null;
      if (command != null) {
        MemoryOnly.Work<LoadedCommand, IOException> load =
            () -> LoadedCommand.load(command, keys, table);
        LoadedCommand loaded = mayWait ? load.run() : MemoryOnly.attempt(load);
        CompletableFuture<LoadedCommand> read =
            loaded == null ? DiskReads.repeat(load, pool) : null;
        started = read == null ? started : CompletableFuture.allOf(started, read);
        commands.add(new Loaded(entry.index(), loaded, read));
        bytes += entry.data().length + maxRows(command, loaded) * ChangedRows.ROW_BYTES;
      }
    }
    return started;
  }

  private static long maxRows(EventCommand command, @Nullable LoadedCommand loaded) {
    return loaded != null
        ? loaded.maxRows()
        : LoadedCommand.writes(command).stream().mapToLong(LoadedCommand::maxRows).sum();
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
              ? commands.remove().get()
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
