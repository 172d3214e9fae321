package dev.trimaran.cli.stream;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupTransfer;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.subjects.SubjectKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Downloads the event store's log and encryption keys, for all subcommands that back them up. */
public final class EventBackups {

  private static final long PART_BYTES = 256L << 20;

  private final EventOptions connection;

  public EventBackups(EventOptions connection) {
    this.connection = connection;
  }

  /**
   * Appends the missing entries of the event store's Raft log to a backup.
   *
   * @return the position that follows the last event
   */
  public long update(Backup backup, BackupTransfer.Progress progress) throws IOException {
    try (BackupWriter writer = backup.write(PART_BYTES)) {
      return transfer(writer, new BackupTransfer(writer, progress));
    }
  }

  /** Runs the transfer, and resumes it after a connection failure as long as it makes progress. */
  private long transfer(BackupWriter writer, BackupTransfer transfer) throws IOException {
    while (true) {
      long before = writer.lastIndex();
      try {
        return connection
            .connect()
            .execute(client -> {
              try {
                return transfer.run(client::log);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
      } catch (UncheckedIOException e) {
        IOException cause = e.getCause();
        throw cause == null ? new IOException(e) : cause;
      } catch (TrimaranException e) {
        if (!(e instanceof Unreachable) || writer.lastIndex() == before) {
          throw e;
        }
      }
    }
  }

  /**
   * Replaces a file with the encryption keys of all data subjects.
   *
   * @param force whether to replace a file that has keys which the event store lacks
   * @return the number of subjects
   */
  public long exportKeys(Path path, boolean force) throws IOException {
    List<SubjectKey> exported =
        connection
            .connect()
            .execute(client -> {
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
}
