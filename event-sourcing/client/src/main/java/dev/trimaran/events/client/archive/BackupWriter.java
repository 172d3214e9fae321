package dev.trimaran.events.client.archive;

import dev.trimaran.base.Checks;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Appends log entries to a backup, which consists of files called <em>parts</em>. If the writer is
 * closed before {@link #finish} is called, the entries added since the last complete part are
 * discarded. The next backup run then resumes after that part.
 */
public final class BackupWriter implements AutoCloseable {

  private final Path directory;
  private final long partBytes;
  private final FileChannel lock;
  private @Nullable BackupPart last;
  private @Nullable PartWriter writing;
  private long lastIndex;
  private byte[] resume;

  BackupWriter(Path directory, @Nullable BackupPart last, long partBytes, FileChannel lock) {
    this.directory = directory;
    this.last = last;
    this.partBytes = partBytes;
    this.lock = lock;
    this.lastIndex = last == null ? 0 : last.footer().lastIndex();
    this.resume = last == null ? new byte[0] : last.footer().resume();
  }

  /** Returns the index of the last entry in the backup. */
  public long lastIndex() {
    return lastIndex;
  }

  /**
   * Returns the resume point, an opaque token that tells the server where to continue the backup.
   */
  public byte[] resume() {
    return resume.clone();
  }

  /**
   * Appends entries to the backup.
   *
   * @param next the token from which the server can resume after these entries (see {@link
   *     #resume})
   */
  public void add(long clusterId, List<ArchivedEntry> entries, byte[] next) throws IOException {
    PartWriter part = writing;
    if (part == null) {
      part = new PartWriter(directory, header(clusterId));
      writing = part;
    }
    for (ArchivedEntry entry : entries) {
      Checks.argument(entry.index() == lastIndex + 1, "entries must be added in order");
      part.entry(entry);
      lastIndex = entry.index();
    }
    resume = next.clone();
    if (part.bytes() >= partBytes) {
      seal(part, false, 0);
    }
  }

  private PartHeader header(long clusterId) {
    BackupPart previous = last;
    return previous == null
        ? new PartHeader(0, clusterId, 1, 1)
        : new PartHeader(
            previous.checksum(), clusterId, previous.header().number() + 1, lastIndex + 1);
  }

  /**
   * Marks the backup as complete. Call this method after adding the last entry.
   *
   * @param nextPosition the log position that follows the last event in the backup
   */
  public void finish(long clusterId, long nextPosition) throws IOException {
    BackupPart previous = last;
    PartWriter part = writing;
    if (part == null) {
      if (previous != null && previous.footer().complete()) {
        return;
      }
      part = new PartWriter(directory, header(clusterId));
      writing = part;
    }
    seal(part, true, nextPosition);
  }

  private void seal(PartWriter part, boolean complete, long nextPosition) throws IOException {
    last = part.seal(new PartFooter(complete, lastIndex, nextPosition, resume));
    writing = null;
  }

  @Override
  public void close() throws IOException {
    PartWriter part = writing;
    writing = null;
    try {
      if (part != null) {
        part.close();
      }
    } finally {
      lock.close();
    }
  }
}
