package dev.trimaran.events.node.machine;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.events.core.codec.ResultCodec;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.stream.Scavenges;
import dev.trimaran.events.core.table.Row;
import dev.trimaran.events.core.table.RowKey;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.table.EventTable;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the event store to Raft's state machine interface. A single thread applies commands in log
 * order and passes the recorded events to the index. Other threads can read a stream's current
 * state (its <em>head</em>). These readers block while a batch of commands is being applied, so a
 * head always matches the events that the index has made visible. Nobody reads from disk while
 * holding that lock.
 */
public final class EventMachine implements StateMachine, Heads {

  private static final Logger LOG = LoggerFactory.getLogger(EventMachine.class);

  private static final Runnable NOTHING = () -> {};

  private final MachineContext context;
  private final EventIndex index;
  private final MemoryAccount memory;
  private final Reservation ids;
  private final RowKeys keys;
  private final Batch batch;
  private volatile EventTable table;

  /** Makes the Raft node offer the postponed entries again. */
  private volatile Runnable retry = NOTHING;

  /** False while the start of the node may be blocked in a replay. */
  private volatile boolean isStarted;

  /** The log index at the end of the latest batch. */
  private volatile long appliedIndex;

  /** Whether the files on disk, if any, belong to the state. */
  private boolean ownsFiles;

  /** The latest snapshot, whose reservation is closed once it has been written. */
  private @Nullable Capture capture;

  /** The memory that a snapshot from {@code position} retains: its rows, and replaced IDs. */
  private record Capture(long position, long rowBytes, Reservation copies) {}

  private final StampedLock lock = new StampedLock();

  /** The stamp of the write lock while a batch is applied; 0 between batches. */
  private long writeStamp;

  private EventState state;

  private volatile Runnable onScavenge = NOTHING;

  /** Changes before the index publishes the point's event. */
  private volatile ScavengePoint latestScavenge = ScavengePoint.NONE;

  /** The value of {@link #scavenges} when the {@link #onScavenge} listener was last called. */
  private Scavenges reported = Scavenges.NONE;

  public EventMachine(MachineContext context, EventIndex index, MemoryAccount memory) {
    this.context = context;
    this.index = index;
    this.memory = memory;
    this.ids = newReservation();
    this.state = context.emptyState().get();
    this.keys = state.keys();
    this.batch = new Batch(context.table());
    this.table = observed(new EventTable(context.table()));
    index.onProgress(() -> retry.run());
  }

  private Reservation newReservation() {
    return memory.pool(Purpose.EVENT_BUFFERS).newReservation();
  }

  private EventTable observed(EventTable newTable) {
    newTable.onProgress(() -> retry.run());
    return newTable;
  }

  /** From now on, a full disk or a damaged table postpones entries instead of failing. */
  public void onStarted() {
    isStarted = true;
  }

  @Override
  public int prepare(List<Entry> entries, Runnable newRetry) {
    retry = newRetry; // before the checks, so that no progress goes unnoticed
    try {
      if (!ownsFiles) {
        index.reset();
        table.deleteOtherFiles();
        ownsFiles = true;
      }
      if (!hasRoom()) {
        return 0;
      }
      // A running node may apply entries on a thread that serves sockets or writes the log.
      int count = batch.load(entries, keys, table, isStarted ? newRetry : null);
      if (count > 0) {
        retry = NOTHING;
      }
      return count;
    } catch (IOException e) {
      if (isStarted) {
        LOG.warn("postponing entries, because the table cannot be read: {}", e.getMessage());
        return 0; // The node tries again periodically, and after a repair.
      }
      throw new UncheckedIOException(e);
    }
  }

  private boolean hasRoom() throws IOException {
    if (isStarted) {
      return !table.isDamaged() && table.hasRoom() && index.hasRoom();
    }
    if (!index.hasRoom() && index.isDiskFull()) {
      throw new DiskFullException(context.table().world().disk().place());
    }
    return table.hasRoomForReplay() && index.hasRoom();
  }

  @Override
  public EventResult apply(long raftIndex, long term, byte[] command) {
    return applyInPlace(raftIndex, term, command, 0);
  }

  @Override
  public EventResult applyInPlace(long raftIndex, long term, byte[] entry, int offset) {
    ByteBuffer command = ByteBuffer.wrap(entry, offset, entry.length - offset);
    lockForBatch();
    boolean applied = false;
    try {
      long before = state.nextPosition();
      EventResult result = batch.apply(raftIndex, command, state, table, index);
      if (state.nextPosition() > before) {
        index.cache(raftIndex, command);
      }
      applied = true;
      return result;
    } finally {
      if (!applied) {
        unlockAfterBatch(); // The node will stop. Release the lock so that readers do not block
        // forever.
      }
    }
  }

  @Override
  public EventResult decodeResult(byte[] encoded) {
    try {
      return new EventResult(ResultCodec.decode(ByteBuffer.wrap(encoded)));
    } catch (DecodeException e) {
      throw new InvariantViolation("a stored result is corrupt: " + e.getMessage());
    }
  }

  @Override
  public void batchApplied(long raftIndex) {
    lockForBatch();
    Scavenges latest = state.scavenges();
    latestScavenge = latest.latest();
    appliedIndex = raftIndex;
    try {
      index.publish();
      table.onBatchApplied();
      publishSize();
    } finally {
      unlockAfterBatch();
    }
    if (latest != reported) {
      reported = latest;
      onScavenge.run();
    }
  }

  private void publishSize() {
    ids.set(state.recentIdBytes());
    Capture open = capture;
    if (open != null) {
      open.copies.set(open.rowBytes + state.copiedBytesSince(open.position));
    }
  }

  private void lockForBatch() {
    if (writeStamp == 0) {
      writeStamp = lock.writeLock();
    }
  }

  private void unlockAfterBatch() {
    long stamp = writeStamp;
    writeStamp = 0;
    lock.unlockWrite(stamp);
  }

  /**
   * Unblocks readers after the node has stopped. The node may have stopped in the middle of a
   * batch, with the write lock still held.
   */
  public void onStopped() {
    ids.close();
    if (writeStamp != 0) {
      unlockAfterBatch();
    }
  }

  // ---- repairs

  /** Returns the current table. This method is thread-safe. */
  public EventTable table() {
    return table;
  }

  /** Returns the index of the last applied entry. This method is thread-safe. */
  public long appliedIndex() {
    return appliedIndex;
  }

  /**
   * Takes over the table of a replay, if that replay has applied the same entries as this machine.
   * This method is thread-safe.
   */
  public boolean replaceTable(ScratchMachine replayed) {
    long stamp = lock.writeLock();
    try {
      if (replayed.applied() != appliedIndex) {
        return false;
      }
      table = observed(replayed.takeTable());
    } finally {
      lock.unlockWrite(stamp);
    }
    retry.run();
    return true;
  }

  // ---- readers

  @Override
  public boolean isReady() {
    return !lock.isWriteLocked();
  }

  @Override
  public RowKeys keys() {
    return keys;
  }

  @Override
  public @Nullable Row seek(RowKey key, Direction direction) throws IOException {
    EventTable current = table;
    Row newest;
    long stamp = lock.readLock();
    try {
      newest = current.changed().seek(key, direction);
    } finally {
      lock.unlockRead(stamp);
    }
    return current.seekOlder(newest, key, direction);
  }

  @Override
  public long streamCount() {
    long stamp = lock.readLock();
    try {
      return state.streams();
    } finally {
      lock.unlockRead(stamp);
    }
  }

  @Override
  public Scavenges scavenges() {
    long stamp = lock.readLock();
    try {
      return state.scavenges();
    } finally {
      lock.unlockRead(stamp);
    }
  }

  @Override
  public ScavengePoint latestScavenge() {
    return latestScavenge;
  }

  /**
   * Sets a listener that is called when the result of {@link #scavenges} changes. The listener runs
   * on the thread that applies commands.
   */
  public void onScavenge(Runnable listener) {
    onScavenge = listener;
  }

  // ---- snapshots

  @Override
  public Snapshot snapshot() {
    var open = new Capture(state.nextPosition(), table.heapBytes() / 2, newReservation());
    capture = open;
    return new EventSnapshot(
        List.of(state.checkpoint(), table.checkpoint(appliedIndex), index.capture()),
        open.copies::close);
  }

  /**
   * Restores the state, the table and the index from a snapshot, at the start of the node.
   *
   * @throws dev.trimaran.raft.node.model.ReplayNeededException if files that the snapshot depends
   *     on are missing, or another release wrote it. The machine is then left empty
   */
  @Override
  public void restore(InputStream snapshot) throws IOException {
    lockForBatch();
    try {
      EventSnapshot.restore(snapshot, state, table, index);
      latestScavenge = state.scavenges().latest();
      ownsFiles = true;
      isStarted = true;
    } catch (IOException e) {
      state = context.emptyState().get();
      table.close();
      table = observed(new EventTable(context.table()));
      throw e;
    } finally {
      publishSize();
      unlockAfterBatch();
    }
  }
}
