package dev.trimaran.raft.node.wal;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.DiskPriority;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.model.SyncTimes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Writes the write-ahead log. The log is stored in segment files, and each write appends one batch
 * of records and syncs it. Everything that is appended while a write is in progress forms the next
 * batch, so those records share one sync (group commit). When a segment is full, it is
 * <em>sealed</em> with a final batch. This class runs on the node's main event loop.
 *
 * <p>Invariant: a write is reported as durable only after its sync has succeeded. Once any write or
 * sync has failed, no further writes are reported as durable.
 */
public final class Wal {

  /** Callbacks that run on the node's main event loop. */
  public interface Listener {

    /** Called when write {@code sequence} and all earlier writes are durable. */
    void persisted(long sequence);

    /** Called when a write or sync has failed. The node must stop. */
    void failed(IOException cause);
  }

  private sealed interface Item {}

  private record Append(long sequence, @Nullable HardState hardState, List<Entry> entries)
      implements Item {}

  private record Reset(SnapshotMeta meta, Runnable onDurable) implements Item {}

  /** A write that only repeats the term and vote. */
  private record Touch(Runnable onDurable) implements Item {}

  /** An entry that is larger than this and than a batch is written without a copy. */
  private static final int MAX_COPIED_BYTES = 256 << 10;

  private final Executor loop;
  private final Clock clock;
  private final WalConfig config;
  private final Segments segments;
  private final PreallocatedSegments preallocated;
  private final DiskReserve reserve;
  private final SyncTimes syncTimes;
  private final EndFile endFile;
  private final Listener listener;
  private final boolean acknowledgeEarly;
  private final BatchEncoder encoder = new BatchEncoder();
  private final Deque<Item> queue = new ArrayDeque<>();

  /**
   * How many entries of the item at the head of the queue have already been added to a batch. A
   * large item may be split across several batches.
   */
  private int encodedEntries;

  private HardState hardState;
  private long nextSequence;
  private int lastCrc;

  /**
   * Whether the batch being encoded already contains an entry. The first entry is added even if it
   * exceeds the batch size limit, but later entries are not.
   */
  private boolean batchHasEntry;

  private boolean writing;

  /** The last durable batch, or null if none has been written since startup. */
  private EndFile.@Nullable End durable;

  /** Whether the active segment is sealed, so that the next batch must go to a new segment. */
  private boolean sealed;

  /** Whether the next batch must go to a new segment even if the active segment has room. */
  private boolean rollRequested;

  private boolean failed;

  /**
   * The parts of the node that the log uses.
   *
   * @param loop runs tasks on the node's main event loop
   * @param acknowledgeEarly whether to report writes as durable before their sync. This is a
   *     deliberate bug, which only tests enable.
   */
  public record Context(
      World world,
      WalConfig config,
      StorageIdentity identity,
      Executor loop,
      boolean acknowledgeEarly) {}

  /** Opens a recovered log for appending. This constructor blocks briefly. */
  public Wal(Context context, RecoveredLog recovered, Listener listener) throws IOException {
    World world = context.world();
    this.loop = context.loop();
    this.clock = world.clock();
    this.config = context.config();
    this.listener = listener;
    this.acknowledgeEarly = context.acknowledgeEarly();
    this.syncTimes = new SyncTimes();
    this.endFile = new EndFile(world.disk(), context.identity());
    this.hardState = recovered.hardState();
    this.nextSequence = recovered.tail().nextSequence();
    this.lastCrc = recovered.tail().lastCrc();
    this.preallocated =
        new PreallocatedSegments(world.disk(), config, loop, this::onSegmentReady, this::fail);
    this.segments = new Segments(world, config, context.identity(), recovered, preallocated);
    this.reserve = new DiskReserve(config, segments, preallocated);
    preallocated.open(recovered.tail().nextNumber());
  }

  /** Queues a write; {@link #flush} starts it. */
  public void append(long sequence, @Nullable HardState newState, List<Entry> entries) {
    queue.add(new Append(sequence, newState, entries));
  }

  /**
   * Queues a record that discards all earlier entries, because a snapshot has replaced them. The
   * callback runs once the record is durable.
   */
  public void reset(SnapshotMeta meta, Runnable onDurable) {
    queue.add(new Reset(meta, onDurable));
  }

  /**
   * Seals a segment early if it is still the active segment, because only a full segment can be
   * repaired or dropped. The callback runs once a later segment has a durable batch.
   */
  public void leaveSegment(long number, Runnable onDurable) {
    rollRequested |= number == segments.nextNumber() - 1;
    queue.add(new Touch(onDurable));
  }

  /** Calls {@link #leaveSegment} for the active segment. */
  public void leaveActiveSegment(Runnable onDurable) {
    leaveSegment(segments.nextNumber() - 1, onDurable);
  }

  /** Writes {@code wal/end} again, because the file is damaged. */
  public void rewriteEndFile() {
    queue.add(new Touch(this::writeEndFile));
  }

  /** Returns thread-safe access to the files, for the scrub. */
  public LogFiles files() {
    return segments.files();
  }

  /**
   * Starts writing the next batch unless a write is in progress. Called after each iteration of the
   * event loop.
   */
  public void flush() {
    if (writing || failed || queue.isEmpty()) {
      return;
    }
    List<Runnable> onDurable = new ArrayList<>();
    encoder.clear();
    if ((sealed || rollRequested || !segments.hasRoom(firstItemBytes())) && !roll()) {
      return; // retried after the seal is durable and the next segment is ready
    }
    Checks.that(segments.hasRoom(firstItemBytes()), "an entry must fit into a segment");
    long sequence = nextSequence++;
    encoder.begin(segments.salt(), sequence, sequence - 1, lastCrc);
    batchHasEntry = false;
    if (segments.isActiveEmpty()) {
      encoder.hardState(hardState);
    }
    boolean containsReset = fill(onDurable);
    Checks.that(batchHasEntry || !onDurable.isEmpty(), "a batch must not be empty");
    lastCrc = encoder.finish();
    write(sequence, onDurable, containsReset);
  }

  /** Returns whether everything that was appended is durable. */
  public boolean isIdle() {
    return !writing && queue.isEmpty();
  }

  /** Allows the log to drop the entries before {@code firstIndex}. */
  public void compact(long firstIndex) {
    segments.dropBefore(firstIndex);
  }

  /** Rechecks the free disk space and updates {@code wal/end}. Called periodically. */
  public void checkSpace() {
    preallocated.retry();
    reserve.onPeriodicCheck();
    measureSpace();
    writeEndFile();
  }

  /** Fast writers can fill several segments between two periodic checks. */
  private void onSegmentReady() {
    measureSpace();
    flush();
  }

  private void measureSpace() {
    try {
      segments.checkSpace();
    } catch (NoSuchFileException e) {
      checkFailure(e);
    }
  }

  private void writeEndFile() {
    if (durable != null && !failed) {
      endFile.write(durable);
    }
  }

  /** Returns whether new proposals should be rejected because the disk is nearly full. */
  public boolean isLowOnSpace() {
    return preallocated.blocked() || segments.lowOnSpace();
  }

  /** Returns whether the last measurement found less free space than the configured minimum. */
  public boolean isBelowLowWater() {
    return segments.lowOnSpace();
  }

  /** Returns whether a command may be proposed although the disk is nearly full, and counts it. */
  public boolean tryUseReserve(DiskPriority priority, long bytes) {
    return reserve.tryUse(priority, bytes);
  }

  /** Returns whether the disk has room for sealing the active segment early and rewriting it. */
  public boolean maySealEarly() {
    return !isLowOnSpace() || reserve.mayStartSegment();
  }

  /** Returns the size of the buffer in which batches are encoded. */
  public int bufferBytes() {
    return encoder.capacity();
  }

  public SyncTimes syncTimes() {
    return syncTimes;
  }

  /** Closes the files after the submitted writes have completed. */
  public void close() {
    writeEndFile();
    endFile.close();
    failed = true;
    segments.close();
    preallocated.close();
  }

  private int firstItemBytes() {
    int hardStateBytes = 2 * Layout.FRAME_HEADER_BYTES;
    if (queue.element() instanceof Append append && append.entries().size() > encodedEntries) {
      int bytes = BatchEncoder.frameBytes(append.entries().get(encodedEntries));
      return hardStateBytes + bytes;
    }
    return hardStateBytes;
  }

  /**
   * Switches to the next segment, or returns false if the switch is not possible yet. The current
   * segment must first be sealed, and its final batch must be durable. Otherwise a crash could
   * leave an incomplete batch in the middle of the log, which recovery would report as corruption.
   */
  private boolean roll() {
    DiskFile old = segments.current();
    if (old != null && !sealed) {
      seal(old);
      return false;
    }
    DiskFile next = preallocated.take(segments.nextNumber());
    if (next == null) {
      return false;
    }
    sealed = false;
    rollRequested = false;
    segments.begin(next, segments.newSalt());
    encoder.header(segments.header(nextSequence, lastCrc));
    return true;
  }

  private void seal(DiskFile segment) {
    sealed = true;
    writing = true;
    long sequence = nextSequence++;
    encoder.begin(segments.salt(), sequence, sequence - 1, lastCrc);
    segments.encodeIndex(encoder);
    lastCrc = encoder.finish();
    HardState state = hardState;
    int crc = lastCrc;
    segment.write(segments.position(), encoder.encoded(), this::checkFailure);
    segment.sync(failure ->
        loop.execute(() -> {
          if (failure != null) {
            fail(failure);
          } else {
            segments.sealed(state, sequence, crc);
            writing = false;
          }
        }));
  }

  /**
   * Encodes as much of the queue as fits into one batch. Returns whether the batch contains a
   * {@link #reset} record.
   */
  private boolean fill(List<Runnable> onDurable) {
    boolean containsReset = false;
    while (!queue.isEmpty()) {
      switch (queue.element()) {
        case Append append -> {
          if (!fill(append)) {
            return containsReset;
          }
          long sequence = append.sequence();
          onDurable.add(() -> listener.persisted(sequence));
        }
        case Reset reset -> {
          if (!fits(Layout.FRAME_HEADER_BYTES)) {
            return containsReset;
          }
          encoder.reset(reset.meta());
          onDurable.add(reset.onDurable());
          containsReset = true;
        }
        case Touch touch -> {
          if (!fits(Layout.FRAME_HEADER_BYTES)) {
            return containsReset;
          }
          encoder.hardState(hardState);
          onDurable.add(touch.onDurable());
        }
      }
      queue.remove();
    }
    return containsReset;
  }

  private boolean fill(Append append) {
    HardState newState = append.hardState();
    if (newState != null && encodedEntries == 0) {
      if (!fits(Layout.FRAME_HEADER_BYTES)) {
        return false;
      }
      hardState = newState;
      encoder.hardState(newState);
    }
    List<Entry> entries = append.entries();
    while (encodedEntries < entries.size()) {
      Entry entry = entries.get(encodedEntries);
      if (!fits(BatchEncoder.frameBytes(entry))) {
        return false;
      }
      segments.recordEntry(entry.index(), encoder.encodedBytes());
      if (entry.data().length > Math.max(config.maxBatchBytes(), MAX_COPIED_BYTES)) {
        encoder.externalEntry(entry); // the batch is full now
      } else {
        encoder.entry(entry);
      }
      batchHasEntry = true;
      encodedEntries++;
    }
    encodedEntries = 0;
    return true;
  }

  private boolean fits(int bytes) {
    int batch = encoder.batchBytes() + bytes;
    return segments.hasRoom(batch - Layout.BATCH_HEADER_BYTES)
        && (batch <= config.maxBatchBytes() || !batchHasEntry);
  }

  private void write(long sequence, List<Runnable> onDurable, boolean containsReset) {
    DiskFile file = segments.current();
    Checks.that(file != null, "there must be an active segment to write to");
    if (file == null) {
      return;
    }
    writing = true;
    long position = segments.position();
    long number = segments.nextNumber() - 1;
    Segments.IndexUpdate positions = segments.advance(encoder.encodedBytes());
    long started = clock.nanoTime();
    for (ByteBuffer part : encoder.takeParts()) {
      int length = part.remaining();
      if (length > 0) {
        file.write(position, part, this::checkFailure);
      }
      position += length;
    }
    file.sync(failure ->
        loop.execute(() -> {
          if (failure != null) {
            fail(failure);
          } else {
            syncTimes.record(clock.nanoTime() - started);
            segments.onBatchDurable(positions);
            durable = new EndFile.End(number, sequence);
            onSynced(onDurable, containsReset);
          }
        }));
    if (acknowledgeEarly) {
      onDurable.forEach(loop::execute);
      onDurable.clear();
    }
  }

  private void onSynced(List<Runnable> onDurable, boolean containsReset) {
    if (failed) {
      return;
    }
    writing = false;
    if (containsReset) {
      segments.dropSealed();
    }
    onDurable.forEach(Runnable::run);
  }

  private void checkFailure(@Nullable IOException failure) {
    if (failure != null) {
      loop.execute(() -> fail(failure));
    }
  }

  private void fail(IOException failure) {
    if (!failed) {
      failed = true;
      listener.failed(failure);
    }
  }
}
