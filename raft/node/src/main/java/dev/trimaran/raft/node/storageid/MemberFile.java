package dev.trimaran.raft.node.storageid;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the member file. The file contains the storage IDs, which are random numbers
 * that identify the data directories of this node and its peers.
 *
 * <p>The file is small, so each update writes a new file and renames it into place. Unchanged
 * content is not rewritten. If the disk is full, an update waits for space instead of failing, so a
 * full disk does not stop the node. This class runs on the node's main event loop.
 */
public final class MemberFile {

  private static final String DIRECTORY = "member";
  static final String PATH = DIRECTORY + "/known";
  private static final String TEMPORARY_PATH = DIRECTORY + "/writing.tmp";

  /**
   * The free space required for an update. The value leaves room for the file system's block
   * rounding and for the directory entry.
   */
  private static final int MIN_FREE_BYTES = 64 << 10;

  private record Save(MemberRecord content, Runnable callback, boolean evenIfUnchanged) {}

  private final Disk disk;
  private final StorageIdentity identity;
  private @Nullable MemberRecord stored;
  private final Executor loop;
  private final Consumer<IOException> onFailure;
  private final Deque<Save> waiting = new ArrayDeque<>();
  private boolean writing;

  /**
   * Creates a writer for the member file.
   *
   * @param stored the content returned by {@link #read}
   * @param onFailure called on the loop if a write fails; it must stop the node
   */
  public MemberFile(
      Disk disk,
      StorageIdentity identity,
      @Nullable MemberRecord stored,
      Executor loop,
      Consumer<IOException> onFailure) {
    this.disk = disk;
    this.identity = identity;
    this.stored = stored;
    this.loop = loop;
    this.onFailure = onFailure;
  }

  /**
   * Returns the stored content, or null if the file does not exist. This method blocks.
   *
   * @throws DamagedFileException if the file is damaged
   */
  public static @Nullable MemberRecord read(Disk disk, StorageIdentity identity)
      throws IOException {
    if (!disk.exists(PATH)) {
      return null;
    }
    DiskFile file = disk.open(PATH, Disk.IoQueue.BULK);
    try {
      ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), 1 << 21));
      try {
        file.read(0, bytes);
      } catch (IOException e) {
        throw MemberCodec.damaged("it cannot be read: " + e.getMessage());
      }
      return MemberCodec.decode(bytes.flip(), identity, disk.describe(PATH));
    } finally {
      file.close();
    }
  }

  /** Returns whether an intact member file was found at startup or has been written since. */
  public boolean exists() {
    return stored != null;
  }

  /** Makes {@code content} durable, and then runs the callback on the event loop. */
  public void save(MemberRecord content, Runnable callback) {
    waiting.add(new Save(content, callback, false));
    processNext();
  }

  /** Writes {@code content} even if it is unchanged, because the file on disk is damaged. */
  public void rewrite(MemberRecord content) {
    waiting.add(new Save(content, () -> {}, true));
    processNext();
  }

  /** Returns whether an update has been postponed until {@link #checkSpace} is called. */
  public boolean isWaiting() {
    return !writing && !waiting.isEmpty();
  }

  /** Retries an update that is waiting for disk space. Called periodically. */
  public void checkSpace() {
    processNext();
  }

  private void processNext() {
    Save save = writing ? null : waiting.peek();
    if (save == null) {
      return;
    }
    if (save.content().equals(stored) && !save.evenIfUnchanged()) {
      waiting.remove();
      save.callback().run();
      processNext();
      return;
    }
    // The first write is attempted even if space is low, because the node cannot contact its peers
    // until its storage ID is durable.
    if (stored != null && !hasRoom()) {
      return;
    }
    writing = true;
    try {
      DiskFile file = disk.open(TEMPORARY_PATH, Disk.IoQueue.BULK);
      file.truncate(0, this::checkFailure);
      file.write(
          0,
          MemberCodec.encode(save.content(), identity),
          failure -> loop.execute(() -> onWritten(file, save, failure)));
    } catch (AccessDeniedException e) {
      onFailure.accept(e);
    } catch (IOException e) {
      writing = false; // too many files are open: checkSpace tries again
    }
  }

  /**
   * Continues after the temporary file has been written. If the disk was full, the update is
   * retried later. Any other failure stops the node.
   */
  private void onWritten(DiskFile file, Save save, @Nullable IOException failure) {
    if (failure == null) {
      file.sync(syncFailure -> loop.execute(() -> onSynced(file, save, syncFailure)));
      return;
    }
    file.close();
    if (!(failure instanceof DiskFullException)) {
      onFailure.accept(failure);
    } else {
      disk.delete(TEMPORARY_PATH, Disk.IoQueue.BULK, _ -> loop.execute(() -> writing = false));
    }
  }

  private boolean hasRoom() {
    try {
      return disk.usableBytes() >= MIN_FREE_BYTES;
    } catch (IOException e) {
      onFailure.accept(e);
      return false;
    }
  }

  private void onSynced(DiskFile file, Save save, @Nullable IOException failure) {
    file.close();
    if (failure != null) {
      onFailure.accept(failure);
      return;
    }
    disk.rename(TEMPORARY_PATH, PATH, Disk.IoQueue.BULK, this::checkFailure);
    disk.syncDirectory(
        DIRECTORY,
        Disk.IoQueue.BULK,
        directoryFailure ->
            loop.execute(() -> {
              if (directoryFailure != null) {
                onFailure.accept(directoryFailure);
                return;
              }
              writing = false;
              waiting.remove();
              stored = save.content();
              save.callback().run();
              processNext();
            }));
  }

  private void checkFailure(@Nullable IOException failure) {
    if (failure != null) {
      loop.execute(() -> onFailure.accept(failure));
    }
  }
}
