package dev.trimaran.raft.node.snapshot;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot files of a node. Runs on its own loop, which may wait for the disk, and writes one
 * snapshot at a time. A file gets its final name only after its content is durable, and the store
 * reports it only after the name is.
 */
public final class SnapshotStore {

  /** Called on the store's loop. */
  public interface Listener {

    /** A snapshot of this node is durable. */
    void taken(SnapshotMeta meta);

    /**
     * A snapshot of this node could not be written, for example on a full disk, and was abandoned.
     */
    void refused(IOException cause);

    /** The received snapshot was verified and is durable. */
    void received(SnapshotMeta meta, String path);

    /** A received chunk is written. */
    void chunkWritten(long snapshotIndex, long nextOffset);

    /** A write or sync failed, or a received snapshot is damaged: the node stops. */
    void failed(IOException cause);
  }

  /** A part of a stored snapshot. */
  public record Chunk(SnapshotMeta meta, byte[] data, boolean last) {}

  /** A stored snapshot. */
  public record Stored(SnapshotMeta meta, String path) {}

  private static final String WRITING = Format.DIRECTORY + "/writing.tmp";
  private static final String PENDING = Format.DIRECTORY + "/pending.tmp";

  /** The most bytes that may wait in the cache of the operating system. */
  private static final long FORCED_BYTES = 8L << 20;

  /** The one before the latest stays, since a follower may have received only half of it. */
  private static final int KEPT = 2;

  private final Disk disk;
  private final StorageIdentity identity;
  private final Executor loop;
  private final Listener listener;
  private final Deque<Stored> stored = new ArrayDeque<>();
  private @Nullable DiskFile pending;
  private final ChunkReader reading;

  /** Writes the received chunk for which there is no room yet. */
  private @Nullable Runnable waiting;

  /**
   * @param latest the one that the machine was restored from
   * @param loop runs tasks on the store's loop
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
    this.reading = new ChunkReader(disk, identity);
    if (latest != null) {
      stored.add(latest);
    }
  }

  /** Writes a snapshot of this node. */
  public void write(SnapshotMeta meta, byte[] sessions, ChunkSource machine) {
    Stored latest = stored.peekLast();
    if (latest != null && latest.meta().index() >= meta.index()) {
      machine.close(); // a later one was installed meanwhile
      listener.taken(latest.meta());
      return;
    }
    DiskFile file = fresh(WRITING, listener::refused);
    if (file == null) {
      machine.close();
      return;
    }
    Writing writing = new Writing(meta, file, machine);
    ByteBuffer header = Format.header(identity, meta);
    ByteBuffer table = Format.chunk(Format.SESSIONS, sessions);
    long tableAt = header.remaining();
    long end = tableAt + table.remaining();
    append(
        writing,
        0,
        header,
        () -> append(writing, tableAt, table, () -> writeNext(writing, end, 1)));
  }

  private record Writing(SnapshotMeta meta, DiskFile file, ChunkSource machine) {}

  /**
   * Appends to a snapshot. Without room it abandons the snapshot, which loses nothing; any other
   * failure is a fault.
   */
  private void append(Writing writing, long position, ByteBuffer bytes, Runnable then) {
    writing
        .file()
        .write(
            position,
            bytes,
            failed ->
                loop.execute(() -> {
                  if (failed == null) {
                    then.run();
                  } else if (failed instanceof DiskFullException) {
                    giveUp(writing, failed);
                  } else {
                    listener.failed(failed);
                  }
                }));
  }

  private void giveUp(Writing writing, IOException cause) {
    writing.machine().close();
    writing.file().close();
    disk.delete(WRITING, Disk.IoQueue.BULK, _ -> loop.execute(() -> listener.refused(cause)));
  }

  private void writeNext(Writing writing, long position, long chunks) {
    byte[] data = writing.machine().next();
    boolean last = data.length == 0;
    ByteBuffer chunk = last ? Format.end(chunks) : Format.chunk(Format.MACHINE, data);
    long next = position + chunk.remaining();
    // Sync piece by piece: one sync of the whole file would delay the syncs of the log for as long.
    boolean forced = !last && position / FORCED_BYTES != next / FORCED_BYTES;
    append(
        writing,
        position,
        chunk,
        () -> {
          if (last) {
            writing.machine().close();
            publish(writing.file(), WRITING, writing.meta(), done -> listener.taken(done.meta()));
          } else if (forced) {
            writing.file().sync(f -> onLoop(f, () -> writeNext(writing, next, chunks + 1)));
          } else {
            writeNext(writing, next, chunks + 1);
          }
        });
  }

  /**
   * Reads a part of a stored snapshot, null when it is gone. Blocks; the first part takes as long
   * as reading the whole snapshot.
   *
   * @throws IOException when a part of it has become unreadable; the store then forgets it
   */
  public @Nullable Chunk read(long snapshotIndex, long offset, int maxBytes) throws IOException {
    for (Stored one : stored) {
      if (one.meta().index() == snapshotIndex) {
        try {
          return reading.read(one, offset, maxBytes);
        } catch (IOException e) {
          stored.remove(one);
          reading.forget(one.path());
          throw e;
        }
      }
    }
    return null;
  }

  /** Retries a write that waits for room on the disk; called regularly. */
  public void checkSpace() {
    Runnable chunk = waiting;
    if (chunk != null) {
      chunk.run();
    }
  }

  /** Writes a received chunk, once there is room for it; offset 0 starts a new file. */
  public void writeChunk(SnapshotMeta meta, long offset, byte[] data) {
    waiting = hasRoom(data.length) ? null : () -> writeChunk(meta, offset, data);
    if (waiting != null) {
      return;
    }
    if (offset == 0 && pending != null) {
      pending.close();
      pending = null;
    }
    if (pending == null) {
      Consumer<IOException> later = _ -> waiting = () -> writeChunk(meta, offset, data);
      pending = offset == 0 ? fresh(PENDING, later) : opened(PENDING, later);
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
              } else if (file == pending) { // other files took the room meanwhile
                file.close(); // a failed file accepts no writes
                pending = null;
                waiting = () -> writeChunk(meta, offset, data);
              }
            }));
  }

  private boolean hasRoom(int bytes) {
    try {
      return disk.usableBytes() >= bytes;
    } catch (IOException e) {
      return false; // no answer counts as no room
    }
  }

  /** All chunks are written: verifies them and gives the file its name. */
  public void install(SnapshotMeta meta) {
    DiskFile file = pending;
    Checks.that(file != null, "a snapshot is installed after its chunks were written");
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
    reading.close();
  }

  /** Gives a received snapshot its name after verifying every byte of it. */
  private void verify(DiskFile file, SnapshotMeta meta) {
    waiting = null;
    try (SnapshotReader reader = SnapshotReader.open(disk, PENDING, identity)) {
      reader.verify();
      Checks.that(reader.meta().equals(meta), "a received snapshot matches its announced metadata");
    } catch (FileSystemException | DiskFullException e) {
      waiting = () -> verify(file, meta); // too many files are open
      return;
    } catch (IOException e) { // damaged, or of a later release
      listener.failed(e);
      return;
    }
    publish(file, PENDING, meta, stored -> listener.received(stored.meta(), stored.path()));
  }

  /**
   * Makes the content durable, then the name; then reports the snapshot, and deletes the oldest.
   */
  private void publish(DiskFile file, String temporary, SnapshotMeta meta, Consumer<Stored> then) {
    Stored done = new Stored(meta, Format.path(meta.index(), meta.term()));
    file.sync(failed ->
        onLoop(
            failed,
            () -> {
              file.close();
              disk.rename(temporary, done.path(), Disk.IoQueue.BULK, f -> onLoop(f, () -> {}));
              disk.syncDirectory(
                  Format.DIRECTORY,
                  Disk.IoQueue.BULK,
                  f ->
                      onLoop(
                          f,
                          () -> {
                            keep(done);
                            then.accept(done);
                          }));
            }));
  }

  private void keep(Stored done) {
    Stored latest = stored.peekLast();
    if (latest != null && latest.meta().index() > done.meta().index()) {
      disk.delete(done.path(), Disk.IoQueue.BULK, failure -> {}); // an installed snapshot is later
      return;
    }
    stored.removeIf(old -> old.path().equals(done.path()));
    stored.add(done);
    reading.forget(done.path());
    while (stored.size() > KEPT) {
      String oldest = stored.remove().path();
      reading.forget(oldest);
      disk.delete(oldest, Disk.IoQueue.BULK, failure -> {});
    }
  }

  /** As {@link #opened}, and empties the file. */
  private @Nullable DiskFile fresh(String path, Consumer<IOException> refused) {
    DiskFile file = opened(path, refused);
    if (file != null) {
      file.truncate(0, failed -> onLoop(failed, () -> {}));
    }
    return file;
  }

  /**
   * Opens a file. Returns null, which loses nothing, when there is no room for it or too many files
   * are open.
   */
  private @Nullable DiskFile opened(String path, Consumer<IOException> refused) {
    try {
      return disk.open(path, Disk.IoQueue.BULK);
    } catch (IOException e) {
      refused.accept(e);
      return null;
    }
  }

  private void onLoop(@Nullable IOException failed, Runnable then) {
    loop.execute(() -> {
      if (failed != null) {
        listener.failed(failed);
      } else {
        then.run();
      }
    });
  }
}
