package dev.trimaran.operations.backup;

import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupTransfer;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.subjects.ImportResp;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.operations.connection.events.EventClient;
import dev.trimaran.operations.connection.events.EventConnection;
import dev.trimaran.operations.format.ClusterBackup;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Backs up the event store's log, and exports and imports its encryption keys. */
public final class EventBackups {

  /**
   * The result of an update.
   *
   * @param position the position that follows the last event
   * @param subjects the number of data subjects whose keys the update has exported
   */
  public record Summary(
      long position, long lastIndex, long bytes, long addedBytes, long subjects) {}

  static final String PHASE = "copying the event log";

  private static final long PART_BYTES = 256L << 20;

  private final EventConnection connection;

  public EventBackups(ServiceConfig config) {
    this.connection = new EventConnection(config);
  }

  /** Starts, resumes or updates a backup of the event store alone. */
  public Summary update(Path directory, BackupKeys keys, ProgressListener progress)
      throws InterruptedException {
    try {
      keys.check(connection.config(), directory);
      Backup before = Backup.open(directory);
      long position = append(before, progress);
      Backup after = Backup.open(directory);
      return new Summary(
          position,
          after.lastIndex(),
          after.bytes(),
          after.bytes() - before.bytes(),
          keys.export(connection.config(), directory));
    } catch (IOException e) {
      throw TrimaranException.failed("NO_BACKUP", Failures.describe(e), "");
    }
  }

  /** Checks that a backup of the event store alone is complete and not corrupt. */
  public static Backup verify(Path path) {
    if (ClusterBackup.existsIn(path)) {
      throw TrimaranException.failed(
          "BAD_BACKUP",
          path + " is the backup of a whole cluster",
          "check it with: trimaran backup --verify " + path);
    }
    try {
      Backup backup = Backup.open(path);
      if (backup.isEmpty()) {
        throw TrimaranException.wrongState(
            "NO_BACKUP",
            "there is no backup in " + path,
            "create one with: trimaran stream backup --to " + path);
      }
      backup.verifyEntries();
      if (!backup.isComplete()) {
        throw TrimaranException.failed(
            "BROKEN_OFF",
            "the backup in " + path + " is not corrupt, but it is incomplete",
            "resume it with: trimaran stream backup --to " + path);
      }
      return backup;
    } catch (IOException e) {
      throw TrimaranException.failed("BAD_BACKUP", Failures.describe(e), "");
    }
  }

  /**
   * Appends the missing entries of the event store's Raft log to a backup.
   *
   * @return the position that follows the last event
   */
  long append(Backup backup, ProgressListener progress) throws IOException, InterruptedException {
    try (BackupWriter writer = backup.write(PART_BYTES)) {
      var transfer =
          new BackupTransfer(
              writer, (last, goal) -> progress.count(PHASE, last, goal, Unit.ENTRIES));
      return Failover.run(
          connection.config(), writer::lastIndex, () -> true, nodes -> resume(transfer, nodes));
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  private static long resume(BackupTransfer transfer, ServiceConfig nodes) {
    return new EventConnection(nodes)
        .execute(client -> {
          try {
            return transfer.run(client::log);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /**
   * Replaces a file with the encryption keys of all data subjects.
   *
   * @param force whether to replace a file that has keys which the event store lacks
   * @return the number of subjects
   */
  public long exportKeys(Path path, boolean force) {
    try {
      return saveKeys(path, force);
    } catch (IOException e) {
      throw TrimaranException.failed("BAD_FILE", Failures.describe(e), "");
    }
  }

  boolean hasKeys() throws IOException, InterruptedException {
    return Failover.run(
        connection.config(),
        () -> 0,
        () -> true,
        nodes -> new EventConnection(nodes).execute(EventClient::hasKeys));
  }

  long saveKeys(Path path, boolean force) throws IOException {
    List<SubjectKey> exported =
        connection.execute(client -> {
          List<SubjectKey> all = new ArrayList<>();
          client.exportKeys().forEachRemaining(all::add);
          return all;
        });
    KeyFile file = new KeyFile(path);
    if (!force) {
      file.checkNothingIsLost(exported);
    }
    List<SubjectKey> keys = exported.stream().filter(key -> !key.getWrapped().isEmpty()).toList();
    file.write(keys);
    return keys.stream().map(SubjectKey::getSubject).distinct().count();
  }

  /** Imports a file of keys, except for the keys of subjects that the event store has erased. */
  public ImportResp importKeys(Path path) {
    try {
      List<SubjectKey> keys = new KeyFile(path).read();
      return connection.execute(client -> client.importKeys(keys));
    } catch (IOException e) {
      throw TrimaranException.failed("BAD_FILE", Failures.describe(e), "");
    }
  }
}
