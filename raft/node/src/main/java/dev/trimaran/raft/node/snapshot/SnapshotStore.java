package dev.trimaran.raft.node.snapshot;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.FileCheck;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Manages the snapshot files of a node. The store runs on its own event loop, which is allowed to
 * block on the disk, and writes one snapshot at a time. A <em>local</em> snapshot is one that this
 * node takes of its own state machine. A <em>received</em> snapshot comes from the leader.
 *
 * <p>Each snapshot is written under a temporary name and renamed once its content is durable. The
 * listener is notified only after the rename is durable too.
 */
public final class SnapshotStore {

  /** Callbacks that run on the store's event loop. */
  public interface Listener {

    /** Called when a local snapshot is durable. */
    void taken(SnapshotMeta meta);

    /**
     * Called when a local snapshot was abandoned because it could not be written, for example on a
     * full disk.
     */
    void onAbandoned(IOException cause);

    /** Called when a received snapshot has been verified and is durable. */
    void received(SnapshotMeta meta, String path);

    /** Called when a received chunk has been written. */
    void chunkWritten(long snapshotIndex, long nextOffset);

    /**
     * Called when a write or sync has failed, or when a received snapshot is corrupt. The node must
     * stop.
     */
    void failed(IOException cause);
  }

  /** A chunk of a stored snapshot. */
  public record Chunk(SnapshotMeta meta, byte[] data, boolean last) {}

  /** A stored snapshot. */
  public record Stored(SnapshotMeta meta, String path) {}

  private static final String LOCAL_TEMPORARY_PATH = Format.DIRECTORY + "/writing.tmp";
  private static final String RECEIVED_TEMPORARY_PATH = Format.DIRECTORY + "/pending.tmp";

  /** The number of snapshot bytes to write between syncs. */
  private static final long SYNC_INTERVAL_BYTES = 8L << 20;

  /**
   * The number of snapshots to keep. The second newest snapshot is kept because a follower may
   * still be receiving it.
   */
  private static final int RETAINED_SNAPSHOTS = 2;

  private final Disk disk;
  private final StorageIdentity identity;
  private final Executor loop;
  private final Listener listener;
  private final Deque<Stored> stored = new ArrayDeque<>();

  /** The damaged files that no intact snapshot has replaced yet. Paths sort by index. */
  private final TreeSet<String> damaged = new TreeSet<>();

  private final Set<String> deleting = new HashSet<>();
  private @Nullable DiskFile pending;
  private final ChunkReader chunkReader;

  /**
   * A task that retries the operation that is waiting for disk space or a file descriptor. Null if
   * no operation is waiting.
   */
  private @Nullable Runnable retryTask;

  /**
   * Creates a store.
   *
   * @param latest the snapshot from which the state machine was restored, or null
   * @param loop runs tasks on the store's event loop
   */
  public SnapshotStore(
      Disk disk,
      StorageIdentity identity,
      @Nullable Stored latest,
      Executor loop,
      Listener listener) {
    this.disk = disk;
    this.identity = identity;
    this.loop = loop;
    this.listener = listener;
    this.chunkReader = new ChunkReader(disk, identity);
    if (latest != null) {
      stored.add(latest);
    }
  }

  /** Writes a local snapshot. */
  public void write(SnapshotMeta meta, byte[] sessions, ChunkSource machine) {
    Stored latest = stored.peekLast();
    if (latest != null && latest.meta().index() >= meta.index()) {
      machine.close(); // the store already has a snapshot at least this new
      listener.taken(latest.meta());
      return;
    }
    DiskFile file = openEmpty(LOCAL_TEMPORARY_PATH, listener::onAbandoned);
    if (file == null) {
      machine.close();
      return;
    }
    SnapshotWrite writing = new SnapshotWrite(meta, file, machine);
    ByteBuffer header = Format.header(identity, meta);
    ByteBuffer table = Format.chunk(Format.SESSIONS_CHUNK, sessions);
    long tableAt = header.remaining();
    long end = tableAt + table.remaining();
    append(
        writing,
        0,
        header,
        () -> append(writing, tableAt, table, () -> writeNext(writing, end, 1)));
  }

  private record SnapshotWrite(SnapshotMeta meta, DiskFile file, ChunkSource machine) {}

  /**
   * Appends bytes to the snapshot file that is being written. If the disk is full, the snapshot is
   * abandoned; no data is lost, because the log still has the entries. Any other failure stops the
   * node.
   */
  private void append(SnapshotWrite writing, long position, ByteBuffer bytes, Runnable callback) {
    writing
        .file()
        .write(
            position,
            bytes,
            failed ->
                loop.execute(() -> {
                  if (failed == null) {
                    callback.run();
                  } else if (failed instanceof DiskFullException) {
                    abandon(writing, failed);
                  } else {
                    listener.failed(failed);
                  }
                }));
  }

  private void abandon(SnapshotWrite writing, IOException cause) {
    writing.machine().close();
    writing.file().close();
    disk.delete(
        LOCAL_TEMPORARY_PATH,
        Disk.IoQueue.BULK,
        failure -> loop.execute(() -> listener.onAbandoned(cause)));
  }

  private void writeNext(SnapshotWrite writing, long position, long chunks) {
    byte[] data = writing.machine().next();
    boolean last = data.length == 0;
    ByteBuffer chunk = last ? Format.end(chunks) : Format.chunk(Format.STATE_MACHINE_CHUNK, data);
    long next = position + chunk.remaining();
    // Sync every few megabytes. A single large sync at the end would keep the disk busy for a long
    // time and delay syncs of the write-ahead log.
    boolean syncNow = !last && position / SYNC_INTERVAL_BYTES != next / SYNC_INTERVAL_BYTES;
    append(
        writing,
        position,
        chunk,
        () -> {
          if (last) {
            writing.machine().close();
            publish(
                writing.file(),
                LOCAL_TEMPORARY_PATH,
                writing.meta(),
                published -> listener.taken(published.meta()));
          } else if (syncNow) {
            writing.file().sync(f -> onLoop(f, () -> writeNext(writing, next, chunks + 1)));
          } else {
            writeNext(writing, next, chunks + 1);
          }
        });
  }

  /**
   * Reads a chunk of a stored snapshot, or returns null if the snapshot no longer exists. This
   * method blocks. Reading the first chunk is slow, because the whole file is verified first.
   *
   * @throws IOException if any part of the snapshot is unreadable. Later reads of that snapshot
   *     return null.
   */
  public @Nullable Chunk read(long snapshotIndex, long offset, int maxBytes) throws IOException {
    for (Stored snapshot : stored) {
      if (snapshot.meta().index() == snapshotIndex) {
        try {
          return chunkReader.read(snapshot, offset, maxBytes);
        } catch (IOException e) {
          markDamaged(snapshot.path());
          throw e;
        }
      }
    }
    return null;
  }

  /**
   * Stops using a snapshot file. The file is deleted as soon as an intact snapshot is at least as
   * new.
   *
   * @return whether a new snapshot is needed for that
   */
  boolean markDamaged(String path) {
    stored.removeIf(snapshot -> snapshot.path().equals(path));
    chunkReader.invalidate(path);
    damaged.add(path);
    deleteReplaced();
    return damaged.contains(path);
  }

  private void deleteReplaced() {
    Stored latest = stored.peekLast();
    while (latest != null && !damaged.isEmpty() && damaged.first().compareTo(latest.path()) <= 0) {
      String path = damaged.removeFirst();
      if (!path.equals(latest.path())) { // otherwise the new snapshot has overwritten the file
        delete(path);
      }
    }
  }

  private void delete(String path) {
    chunkReader.invalidate(path);
    deleting.add(path);
    disk.delete(path, Disk.IoQueue.BULK, failure -> loop.execute(() -> deleting.remove(path)));
  }

  /** Starts to verify a snapshot file, unless the file has been deleted. This method blocks. */
  FileCheck check(String path) throws IOException {
    if (deleting.contains(path) || !disk.exists(path)) {
      return FileCheck.NOTHING; // opening the file would create it again
    }
    SnapshotReader reader = SnapshotReader.open(disk, path, identity);
    return new FileCheck() {
      @Override
      public long step() throws IOException {
        return reader.verify(STEP_BYTES);
      }

      @Override
      public void close() {
        reader.close();
      }
    };
  }

  /** Retries a write that is waiting for disk space. Called periodically. */
  public void checkSpace() {
    Runnable chunk = retryTask;
    if (chunk != null) {
      chunk.run();
    }
  }

  /** Writes a received chunk as soon as there is enough disk space. Offset 0 starts a new file. */
  public void writeChunk(SnapshotMeta meta, long offset, byte[] data) {
    retryTask = hasRoom(data.length) ? null : () -> writeChunk(meta, offset, data);
    if (retryTask != null) {
      return;
    }
    if (offset == 0 && pending != null) {
      pending.close();
      pending = null;
    }
    if (pending == null) {
      Consumer<IOException> retryLater = _ -> retryTask = () -> writeChunk(meta, offset, data);
      pending =
          offset == 0
              ? openEmpty(RECEIVED_TEMPORARY_PATH, retryLater)
              : tryOpen(RECEIVED_TEMPORARY_PATH, retryLater);
    }
    DiskFile file = pending;
    if (file == null) {
      return;
    }
    file.write(
        offset,
        ByteBuffer.wrap(data),
        failed ->
            loop.execute(() -> {
              if (failed == null) {
                listener.chunkWritten(meta.index(), offset + data.length);
              } else if (!(failed instanceof DiskFullException)) {
                listener.failed(failed);
              } else if (file == pending) { // the disk filled up after the space check
                file.close(); // after a failed write, the file must be reopened
                pending = null;
                retryTask = () -> writeChunk(meta, offset, data);
              }
            }));
  }

  private boolean hasRoom(int bytes) {
    try {
      return disk.usableBytes() >= bytes;
    } catch (IOException e) {
      return false; // treat an error as a full disk
    }
  }

  /** Verifies a completely received snapshot and renames it to its final name. */
  public void install(SnapshotMeta meta) {
    DiskFile file = pending;
    Checks.that(file != null, "a snapshot's chunks must be written before it is installed");
    if (file == null) {
      return;
    }
    pending = null;
    file.sync(failed -> onLoop(failed, () -> verify(file, meta)));
  }

  /** Closes the files. */
  public void close() {
    if (pending != null) {
      pending.close();
    }
    chunkReader.close();
  }

  /** Verifies all checksums of a received snapshot, and then renames it to its final name. */
  private void verify(DiskFile file, SnapshotMeta meta) {
    retryTask = null;
    try (SnapshotReader reader = SnapshotReader.open(disk, RECEIVED_TEMPORARY_PATH, identity)) {
      reader.verify();
      Checks.that(
          reader.meta().equals(meta), "a received snapshot must match its announced metadata");
    } catch (FileSystemException | DiskFullException e) {
      retryTask = () -> verify(file, meta); // too many files are open
      return;
    } catch (IOException e) { // corrupt, or written by a newer release
      listener.failed(e);
      return;
    }
    publish(
        file,
        RECEIVED_TEMPORARY_PATH,
        meta,
        stored -> listener.received(stored.meta(), stored.path()));
  }

  /**
   * Syncs the file, renames it to its final name and syncs the directory. Then deletes any snapshot
   * that is no longer needed, and passes the new snapshot to the callback.
   */
  private void publish(
      DiskFile file, String temporary, SnapshotMeta meta, Consumer<Stored> callback) {
    Stored published = new Stored(meta, Format.path(meta.index(), meta.term()));
    file.sync(failed ->
        onLoop(
            failed,
            () -> {
              file.close();
              disk.rename(temporary, published.path(), Disk.IoQueue.BULK, f -> onLoop(f, () -> {}));
              disk.syncDirectory(
                  Format.DIRECTORY,
                  Disk.IoQueue.BULK,
                  f ->
                      onLoop(
                          f,
                          () -> {
                            retain(published);
                            callback.accept(published);
                          }));
            }));
  }

  private void retain(Stored published) {
    Stored latest = stored.peekLast();
    if (latest != null && latest.meta().index() > published.meta().index()) {
      delete(published.path()); // superseded
      return;
    }
    stored.removeIf(old -> old.path().equals(published.path()));
    stored.add(published);
    chunkReader.invalidate(published.path());
    while (stored.size() > RETAINED_SNAPSHOTS) {
      delete(stored.remove().path());
    }
    deleteReplaced();
  }

  /** Opens a file like {@link #tryOpen} and truncates it. */
  private @Nullable DiskFile openEmpty(String path, Consumer<IOException> onAbandoned) {
    DiskFile file = tryOpen(path, onAbandoned);
    if (file != null) {
      file.truncate(0, failed -> onLoop(failed, () -> {}));
    }
    return file;
  }

  /**
   * Opens a file. If opening fails, for example because the disk is full or too many files are
   * open, this method passes the error to {@code onAbandoned} and returns null.
   */
  private @Nullable DiskFile tryOpen(String path, Consumer<IOException> onAbandoned) {
    try {
      return disk.open(path, Disk.IoQueue.BULK);
    } catch (IOException e) {
      onAbandoned.accept(e);
      return null;
    }
  }

  private void onLoop(@Nullable IOException failed, Runnable callback) {
    loop.execute(() -> {
      if (failed != null) {
        listener.failed(failed);
      } else {
        callback.run();
      }
    });
  }
}
