package dev.trimaran.events.node.table;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.Disk;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.core.table.Row;
import dev.trimaran.events.core.table.RowKey;
import dev.trimaran.events.core.table.Rows;
import dev.trimaran.events.core.table.Run;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The table of streams, tags and types. One thread changes rows, and any thread may read them.
 *
 * <ol>
 *   <li>A failed read is an exception, never an absent row. After damage, every read fails, so that
 *       clients use another node until the table has been replaced.
 *   <li>At most two buffers of changed rows and one batch are in memory; see {@link #hasRoom}.
 *   <li>An input of a finished merge is closed at once, and a reader that meets it starts over with
 *       the new layers. Its file stays until a checkpoint without it is durable, or a crash would
 *       force a replay.
 * </ol>
 */
public final class EventTable implements Rows<IOException> {

  private final TableContext context;
  private final Reservation memory;
  private final TableWriter writer;
  private volatile Layers layers = new Layers(new ChangedRows(), List.of(), List.of());

  /** For each file, the log index of the latest checkpoint that names it. */
  private final Map<String, Long> checkpointed = new TreeMap<>();

  private long lastCheckpoint;
  private final CompletableFuture<IOException> damage = new CompletableFuture<>();
  private volatile boolean isClosed;
  private volatile LongSupplier durableCheckpoint = () -> 0;

  /** Creates an empty table. */
  public EventTable(TableContext context) {
    this.context = context;
    this.memory = context.account().pool(Purpose.EVENT_BUFFERS).newReservation();
    this.writer = new TableWriter(this, context);
  }

  /** Sets a listener that is called on any thread when a flush or a merge has advanced. */
  public void onProgress(Runnable listener) {
    writer.onProgress(listener);
  }

  Layers layers() {
    return layers;
  }

  // ---- reading

  /** Only for the thread that changes rows. */
  @Override
  public @Nullable Row seek(RowKey key, Direction direction) throws IOException {
    return seekOlder(changed().seek(key, direction), key, direction);
  }

  /**
   * Continues a search of {@link #changed}, which has returned {@code newest}. This method may wait
   * for the disk, and needs no lock. If rows have been frozen in between, it may find them too.
   */
  public @Nullable Row seekOlder(@Nullable Row newest, RowKey key, Direction direction)
      throws IOException {
    while (!isDamaged()) {
      Layers searched = layers;
      try {
        return searched.seekOlder(newest, key, direction);
      } catch (IOException e) {
        if (isClosed) {
          throw new IOException("the table is closed because the node has stopped", e);
        } else if (searched == layers) {
          onReadFailure(e);
          throw e;
        }
      }
    }
    throw new IOException(damage.join().getMessage());
  }

  void onReadFailure(IOException failure) {
    if (failure instanceof DamagedFileException) {
      damage.complete(failure);
    }
  }

  public boolean isDamaged() {
    return damage.isDone();
  }

  /** Returns a future that completes when a block cannot be read. */
  public CompletableFuture<IOException> damage() {
    return damage;
  }

  // ---- writing

  /** Returns the rows that commands change. The caller must keep readers and the writer apart. */
  public ChangedRows changed() {
    return layers.changed();
  }

  /** Returns false while applying must wait for a flush. */
  public boolean hasRoom() {
    return layers.heapBytes() < 2L * context.bufferBytes();
  }

  /**
   * Like {@link #hasRoom}, for a replay whose caller blocks.
   *
   * @throws IOException if waiting would not help
   */
  public boolean hasRoomForReplay() throws IOException {
    if (!hasRoom()) {
      writer.poll(context.world().clock().nanoTime());
    }
    IOException problem = writer.problem();
    if (problem != null && !hasRoom()) {
      throw problem;
    }
    return hasRoom();
  }

  /** Starts a flush if enough rows have changed. Call this method only between batches. */
  public synchronized void onBatchApplied() {
    if (changed().heapBytes() >= context.bufferBytes()) {
      layers = layers.freeze();
      writer.wake();
    }
    memory.set(layers.heapBytes());
  }

  /** Installs the durable result of a flush or a merge. */
  synchronized void install(RunFile output, List<RunFile> inputs) {
    layers = layers.with(output, inputs);
    memory.set(layers.heapBytes());
    for (RunFile input : inputs) {
      input.close();
      if (!checkpointed.containsKey(input.path())) {
        context.delete(input.path());
      }
    }
  }

  // ---- checkpoints

  /** Sets the source for the log index of the latest durable checkpoint. */
  public void follow(LongSupplier newDurableCheckpoint) {
    durableCheckpoint = newDurableCheckpoint;
  }

  /** Captures the list of the runs and the rows in memory, for the checkpoint at a log index. */
  public synchronized CheckpointPiece checkpoint(long index) {
    Encoder runs = new Encoder(256).varint(index).varint(layers.runs().size());
    layers.runs().forEach(file -> file.run().encode(runs));
    retainRuns(index);
    CheckpointPiece piece = CheckpointPiece.of(runs.toBuffer());
    for (ChangedRows frozen : layers.frozen().reversed()) {
      piece = piece.then(frozen.checkpoint());
    }
    return piece.then(changed().checkpoint());
  }

  private void retainRuns(long index) {
    lastCheckpoint = index;
    layers.runs().forEach(file -> checkpointed.put(file.path(), index));
    if (!checkpointed.isEmpty()) {
      writer.wake();
    }
  }

  public long heapBytes() {
    return memory.bytes();
  }

  /**
   * Deletes the files that only replaced checkpoints name. Returns whether a checkpoint that is not
   * durable yet will make more files obsolete.
   */
  synchronized boolean deleteObsolete() {
    long durable = durableCheckpoint.getAsLong();
    checkpointed.forEach((path, index) -> {
      if (index < Math.min(durable, lastCheckpoint)) {
        context.delete(path);
      }
    });
    checkpointed.values().removeIf(index -> index < Math.min(durable, lastCheckpoint));
    return checkpointed.values().stream().anyMatch(index -> index < lastCheckpoint);
  }

  /** Loads a {@link #checkpoint} into a new table, and deletes the runs that it does not name. */
  public synchronized void restore(ByteBuffer encoded) throws IOException, DecodeException {
    var in = new Decoder(encoded);
    long index = in.varint();
    List<Run> runs = new ArrayList<>();
    for (int remaining = in.count(15); remaining > 0; remaining--) {
      runs.add(Run.decode(in));
    }
    List<RunFile> files = new ArrayList<>();
    layers = new Layers(ChangedRows.restore(in), List.of(), files); // so that close() finds them
    Disk disk = context.world().disk();
    for (Run run : runs) {
      String path = TableContext.path(run.id());
      if (!disk.exists(path)) {
        throw new DecodeException(disk.describe(path) + " is missing");
      }
      files.add(new RunFile(context, run, disk.open(path, Disk.IoQueue.BULK)));
    }
    deleteOtherFiles();
    retainRuns(index);
  }

  /** Deletes what a crash or another table has left. No table may be writing at the time. */
  public void deleteOtherFiles() throws IOException {
    List<String> own = layers.runs().stream().map(RunFile::path).toList();
    for (String name : context.world().disk().list(TableContext.DIRECTORY)) {
      String path = TableContext.DIRECTORY + "/" + name;
      if (name.endsWith(TableContext.SUFFIX) && !own.contains(path)) {
        context.delete(path);
      }
    }
  }

  /** Stops writing, and closes the files. */
  public void close() {
    isClosed = true;
    writer.stop();
    layers.runs().forEach(RunFile::close);
    memory.close();
  }

  /** Closes the table and deletes its files. */
  public void discard() {
    close();
    synchronized (this) {
      layers.runs().forEach(file -> context.delete(file.path()));
      checkpointed.keySet().forEach(context::delete);
    }
  }
}
