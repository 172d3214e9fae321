package dev.trimaran.server.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.client.archive.ArchivedEntry;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupReader;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.EntrySource;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The source of the log entries for restoring an event store. The source is either a backup or the
 * directory of an embedded event store.
 */
final class RestoreSource implements EntrySource, Closeable {

  private static final int PAGE_BYTES = 4 << 20;
  private static final int PAGE_ENTRIES = 4096;
  private static final long UNKNOWN = -1;

  /**
   * The name of a subdirectory that exists in an event store's data directory, but never in a
   * backup.
   */
  private static final String INDEX_DIRECTORY = "events";

  private final EntrySource entries;
  private final Closeable files;
  private final long nextPosition;

  private RestoreSource(EntrySource entries, Closeable files, long nextPosition) {
    this.entries = entries;
    this.files = files;
    this.nextPosition = nextPosition;
  }

  static RestoreSource open(Path source) throws IOException {
    return Files.isDirectory(source.resolve(INDEX_DIRECTORY)) ? embedded(source) : backup(source);
  }

  private static RestoreSource embedded(Path source) throws IOException {
    NodeId self = new NodeId(1);
    RaftNodeConfig singleNode =
        RaftNodeConfig.of(self, EventNodeConfig.EMBEDDED_CLUSTER, Set.of(self));
    FileDisk disk = FileDisk.open(source, "restore");
    try {
      EntrySource log = RaftGroups.exportLog(disk, EventNodeConfig.of(singleNode).raft());
      return new RestoreSource(log, disk, UNKNOWN);
    } catch (WrongDirectoryException e) {
      disk.close();
      throw new IOException(
          source
              + " is the data directory of a server, not a backup or an embedded store. Start that"
              + " server, run trimaran stream backup against it, and restore the backup",
          e);
    } catch (IOException | RuntimeException e) {
      disk.close();
      throw e;
    }
  }

  private static RestoreSource backup(Path source) throws IOException {
    Backup backup = Backup.open(source);
    if (backup.isEmpty()) {
      throw new IOException("there is no backup in " + source);
    }
    if (!backup.isComplete()) {
      throw new IOException(
          "the backup in "
              + source
              + " is incomplete; run trimaran stream backup again to resume it");
    }
    BackupReader reader = backup.read();
    return new RestoreSource(() -> page(reader), reader::close, backup.nextPosition());
  }

  private static List<Entry> page(BackupReader reader) throws IOException {
    List<Entry> page = new ArrayList<>();
    long bytes = 0;
    while (bytes < PAGE_BYTES && page.size() < PAGE_ENTRIES) {
      ArchivedEntry next = reader.next();
      if (next == null) {
        break;
      }
      EntryKind kind = EntryKind.values()[next.kind()];
      page.add(new Entry(next.index(), next.term(), kind, next.data()));
      bytes += next.data().length;
    }
    return page;
  }

  @Override
  public List<Entry> next() throws IOException {
    return entries.next();
  }

  /**
   * Returns whether the restored log ends at the position that the source recorded. Returns true if
   * the source did not record a position.
   */
  boolean endsAt(long position) {
    return nextPosition == UNKNOWN || nextPosition == position;
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
