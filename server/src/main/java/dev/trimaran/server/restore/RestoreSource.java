package dev.trimaran.server.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import dev.trimaran.base.NodeId;
import dev.trimaran.events.client.archive.ArchivedEntry;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupReader;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.operations.format.ClusterBackup;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.EntrySource;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.server.config.ServerConfig;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The source of the log entries for restoring an event store. The source is either a backup or the
 * directory of an embedded event store.
 */
final class RestoreSource implements EntrySource, Closeable {

  private static final int PAGE_BYTES = 4 << 20;
  private static final int PAGE_ENTRIES = 4096;

  /**
   * The name of a subdirectory that exists in an event store's data directory, but never in a
   * backup.
   */
  private static final String INDEX_DIRECTORY = "events";

  /** An entry with an encrypted event contains this metadata key and this start of its data. */
  private static final byte[] SUBJECT_KEY = "$subject".getBytes(UTF_8);

  private static final byte[] ENVELOPE_MAGIC = {0, 'T', 'S', '1'};

  private final EntrySource entries;
  private final Closeable files;

  /** The backup, or null for an embedded store, whose log is verified only as it is read. */
  private final @Nullable Backup backup;

  private final RestoreProgress progress;
  private volatile boolean hasEncryptedEvents;

  private RestoreSource(EntrySource entries, Closeable files, @Nullable Backup backup) {
    this.entries = entries;
    this.files = files;
    this.backup = backup;
    this.progress =
        new RestoreProgress("restoring the event log", backup == null ? 0 : backup.lastIndex());
  }

  static RestoreSource open(Path source) throws IOException {
    if (ClusterBackup.existsIn(source)) {
      throw new IOException(
          source + " is the backup of a whole cluster; restore it with --restore, on one node");
    }
    return Files.isDirectory(source.resolve(INDEX_DIRECTORY)) ? embedded(source) : backup(source);
  }

  private static RestoreSource embedded(Path source) throws IOException {
    NodeId self = new NodeId(1);
    RaftNodeConfig singleNode =
        RaftNodeConfig.of(self, EventNodeConfig.EMBEDDED_CLUSTER, Set.of(self));
    FileDisk disk = FileDisk.open(source, "restore");
    try {
      EntrySource log = RaftGroups.exportLog(disk, EventNodeConfig.of(singleNode).raft());
      return new RestoreSource(log, disk, null);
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
    return of(backup);
  }

  static RestoreSource of(Backup backup) {
    BackupReader reader = backup.read();
    return new RestoreSource(() -> page(reader), reader::close, backup);
  }

  /** Checks all entries of a backup in advance. */
  void verify() throws IOException {
    if (backup != null) {
      backup.verifyEntries();
    }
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
    List<Entry> page = entries.next();
    if (!page.isEmpty()) {
      progress.update(page.getLast().index());
    }
    if (!hasEncryptedEvents) {
      hasEncryptedEvents = page.stream().map(Entry::data).anyMatch(RestoreSource::looksEncrypted);
    }
    return page;
  }

  private static boolean looksEncrypted(byte[] entry) {
    return Bytes.indexOf(entry, SUBJECT_KEY) >= 0 && Bytes.indexOf(entry, ENVELOPE_MAGIC) >= 0;
  }

  /** Returns what the entries that have been read need, if the node did not get their keys. */
  Optional<String> missingKeys(ServerConfig config) {
    if (!hasEncryptedEvents) {
      return Optional.empty();
    }
    String effect =
        config.events().masterKeys().isEmpty()
            ? "reads return their ciphertext. Start the node with the original"
                + " --events-master-key-file. Then,"
            : "they look erased. Start the node. Then,";
    return Optional.of(
        "some events are encrypted, but their keys were NOT restored, so "
            + effect
            + " before any application reads them, run: trimaran stream keys --from FILE");
  }

  /**
   * Returns whether the restored log ends at the position that the source recorded. Returns true if
   * the source did not record a position.
   */
  boolean endsAt(long position) {
    return backup == null || backup.nextPosition() == position;
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
