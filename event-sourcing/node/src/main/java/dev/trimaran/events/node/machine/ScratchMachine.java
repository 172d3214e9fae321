package dev.trimaran.events.node.machine;

import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.node.model.IndexSink;
import dev.trimaran.events.node.table.EventTable;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Replays the log into a table of its own, for a repair. This class is not thread-safe. */
public final class ScratchMachine implements StateMachine, AutoCloseable {

  private final EventState state;
  private final EventTable table;
  private final Batch batch;
  private final IndexSink sink;
  private final long lastIndex;
  private final Reservation ids;
  private long applied;
  private boolean ownsTable = true;

  /** Creates a machine that applies the entries up to {@code lastIndex}. */
  public ScratchMachine(MachineContext context, IndexSink sink, long lastIndex) {
    this.state = context.emptyState().get();
    this.table = new EventTable(context.table());
    this.batch = new Batch(context.table());
    this.sink = sink;
    this.lastIndex = lastIndex;
    this.ids = context.table().account().pool(Purpose.EVENT_BUFFERS).newReservation();
  }

  @Override
  public int prepare(List<Entry> entries, Runnable retry) {
    table.onProgress(retry);
    List<Entry> wanted = entries.subList(0, (int) Math.min(entries.size(), lastIndex - applied));
    try {
      return table.hasRoomForReplay() ? batch.load(wanted, state.keys(), table, null) : 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Result apply(long index, long term, byte[] command) {
    return applyInPlace(index, term, command, 0);
  }

  @Override
  public Result applyInPlace(long index, long term, byte[] entry, int offset) {
    return batch.apply(
        index, ByteBuffer.wrap(entry, offset, entry.length - offset), state, table, sink);
  }

  @Override
  public void batchApplied(long index) {
    applied = index;
    table.onBatchApplied();
    ids.set(state.recentIdBytes());
  }

  public long applied() {
    return applied;
  }

  EventTable takeTable() {
    ownsTable = false;
    return table;
  }

  @Override
  public void close() {
    ids.close();
    if (ownsTable) {
      table.discard();
    }
  }

  @Override
  public Result decodeResult(byte[] encoded) {
    throw new IllegalStateException("a repair has no checkpoints");
  }

  @Override
  public Snapshot snapshot() {
    throw new IllegalStateException("a repair has no checkpoints");
  }

  @Override
  public void restore(InputStream snapshot) {
    throw new IllegalStateException("a repair has no checkpoints");
  }
}
