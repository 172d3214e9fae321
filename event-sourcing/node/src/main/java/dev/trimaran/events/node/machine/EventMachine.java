package dev.trimaran.events.node.machine;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.codec.ResultCodec;
import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.Growth;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.core.state.Scavenge;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.IndexSink;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the event store to Raft's state machine interface. A single thread applies commands in log
 * order and passes the recorded events to the index. Other threads can read a stream's current
 * state (its <em>head</em>). These readers block while a batch of commands is being applied, so a
 * head always matches the events that the index has made visible.
 */
public final class EventMachine implements StateMachine, Heads {

  private final Supplier<EventState> emptyState;
  private final IndexSink index;
  private final TableMemory tables;
  private final TableMemory.Gauge gauge;

  /** The latest snapshot, whose gauge is closed once it has been written. */
  private @Nullable Capture capture;

  /** The pages that writes have copied because a snapshot from {@code position} shares them. */
  private record Capture(long position, TableMemory.Gauge copies) {}

  private final StampedLock lock = new StampedLock();

  /** The stamp of the write lock while a batch is applied; 0 between batches. */
  private long writeStamp;

  private EventState state;

  /** The {@link EventState#commandVersion} after the latest batch. */
  private volatile int commandVersion = CommandVersion.FIRST;

  private volatile Runnable onScavenge = () -> {};

  /** The value of {@link #scavenge} when the {@link #onScavenge} listener was last called. */
  private Scavenge reported;

  /**
   * Creates the state machine.
   *
   * @param emptyState creates an empty state. The state must use the same key for hashing stream
   *     names every time the node starts on the same directory
   */
  public EventMachine(Supplier<EventState> emptyState, IndexSink index, TableMemory tables) {
    this.tables = tables;
    this.gauge = tables.newGauge();
    this.emptyState = emptyState;
    this.index = index;
    this.state = emptyState.get();
    this.reported = state.scavenge();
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
      EventCommand decoded = CommandCodec.decodeToDecide(command);
      long before = state.nextPosition();
      Set<String> unstarted = unstartedStreams(decoded);
      CommandResult result =
          state.apply(
              decoded,
              CommandCodec.version(command),
              (position, number, stream, revision, event) ->
                  index.recorded(
                      raftIndex,
                      number,
                      new RecordedEvent(
                          position,
                          stream,
                          revision,
                          created(decoded, number),
                          event,
                          !unstarted.isEmpty() && unstarted.remove(stream) || revision == 0)));
      if (state.nextPosition() > before) {
        index.cache(raftIndex, command);
      }
      applied = true;
      return new EventResult(result);
    } catch (DecodeException e) {
      throw new InvariantViolation(
          "cannot decode command " + raftIndex + " in the log: " + e.getMessage());
    } finally {
      if (!applied) {
        unlockAfterBatch(); // The node will stop. Release the lock so that readers do not block
        // forever.
      }
    }
  }

  /** Returns the streams that an import would create. Their first revision may be above 0. */
  private Set<String> unstartedStreams(EventCommand command) {
    if (!(command instanceof EventCommand.Import imported)) {
      return Set.of();
    }
    return imported.events().stream()
        .filter(event -> event.revision() != ExpectedRevision.TOMBSTONE)
        .map(ImportedEvent::stream)
        .filter(stream -> state.state(stream).revision() < 0)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns the creation time of one of a command's events. */
  private static long created(EventCommand command, int number) {
    return switch (command) {
      case EventCommand.Import imported -> imported.events().get(number).created();
      case EventCommand.Append append -> append.created();
      case EventCommand.Tombstone tombstone -> tombstone.created();
    };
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
    Scavenge latest = state.scavenge();
    commandVersion = Math.max(commandVersion, state.commandVersion());
    try {
      index.publish();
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
    gauge.set(state.tableBytes(), state.recentIdBytes());
    Capture open = capture;
    if (open != null) {
      open.copies.set(0, state.copiedBytesSince(open.position));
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
    gauge.close();
    if (writeStamp != 0) {
      unlockAfterBatch();
    }
  }

  // ---- readers

  @Override
  public boolean isReady() {
    return !lock.isWriteLocked();
  }

  @Override
  public Head head(String stream) {
    long stamp = lock.readLock();
    try {
      return new Head(state.state(stream), state.metadata(stream), state.nextPosition());
    } finally {
      lock.unlockRead(stamp);
    }
  }

  @Override
  public StreamState metadataStreamState(String stream) {
    long stamp = lock.readLock();
    try {
      return state.metadataStreamState(stream);
    } finally {
      lock.unlockRead(stamp);
    }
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

  /** See {@link EventState#growth}. This method is thread-safe. */
  public Growth growth(EventCommand command, Predicate<IndexTerm> isIndexed) {
    long stamp = lock.readLock();
    try {
      return state.growth(command, isIndexed, tables.maxGrowthBytes());
    } finally {
      lock.unlockRead(stamp);
    }
  }

  /** Returns the highest {@link CommandVersion} in the log. This method is thread-safe. */
  public int commandVersion() {
    return commandVersion;
  }

  /**
   * Returns the latest scavenge (cleanup of deleted and expired events) in the log. This method is
   * thread-safe.
   */
  public Scavenge scavenge() {
    long stamp = lock.readLock();
    try {
      return state.scavenge();
    } finally {
      lock.unlockRead(stamp);
    }
  }

  /**
   * Sets a listener that is called when the result of {@link #scavenge} changes. The listener runs
   * on the thread that applies commands.
   */
  public void onScavenge(Runnable listener) {
    onScavenge = listener;
  }

  // ---- snapshots

  @Override
  public Snapshot snapshot() {
    var open = new Capture(state.nextPosition(), tables.newGauge());
    capture = open;
    return new EventSnapshot(state, index.capture(), open.copies::close);
  }

  /**
   * Restores the state and the index from a snapshot.
   *
   * @throws dev.trimaran.raft.node.model.ReplayNeededException if files that the snapshot depends
   *     on are missing or corrupt, in which case the state and the index are left empty
   */
  @Override
  public void restore(InputStream snapshot) throws IOException {
    lockForBatch();
    try {
      state = emptyState.get();
      EventSnapshot.restore(snapshot, state, index);
    } catch (IOException e) {
      state = emptyState.get();
      throw e;
    } finally {
      publishSize();
      unlockAfterBatch();
    }
  }
}
