package dev.trimaran.operations.backup;

import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a backup of events does about the encryption keys of data subjects. The keys are never part
 * of a backup, whose old copies would otherwise keep erased data readable. Without the keys, a
 * backup cannot restore personal data, so the operator must either export or decline them.
 *
 * @param file the file to export the keys to, which must be outside the backup
 * @param isDeclined whether the operator accepts a backup without an export
 */
public record BackupKeys(Optional<Path> file, boolean isDeclined) {

  /** Permits a backup only if the event store has no keys. */
  public static final BackupKeys UNDECIDED = new BackupKeys(Optional.empty(), false);

  public BackupKeys {
    if (file.isPresent() && isDeclined) {
      throw TrimaranException.usage(
          "--no-keys contradicts --keys-to", "remove one of the two options");
    }
  }

  /** Rejects a backup before it has written anything. */
  void check(ServiceConfig events, Path directory) throws IOException, InterruptedException {
    Path backup = directory.toAbsolutePath().normalize();
    if (file.isPresent() && file.get().toAbsolutePath().normalize().startsWith(backup)) {
      throw TrimaranException.usage(
          "--keys-to must be outside the backup; otherwise old copies of the backup would keep"
              + " erased personal data readable",
          "choose a file outside " + directory);
    }
    if (equals(UNDECIDED) && new EventBackups(events).hasKeys()) {
      throw TrimaranException.usage(
          "nothing was backed up: the event store has encrypted personal data, which a backup"
              + " cannot restore without the encryption keys",
          "add --keys-to FILE to export the keys, or --no-keys if you export them separately or"
              + " accept the loss of that data");
    }
  }

  /** Exports the keys, if requested, and returns the number of their subjects. */
  long export(ServiceConfig events, Path directory) {
    String prefix = "the backup in " + directory + " was written, but the keys were not exported: ";
    try {
      return file.isEmpty() ? 0 : new EventBackups(events).saveKeys(file.get(), false);
    } catch (IOException e) {
      throw TrimaranException.failed(
          "BAD_FILE",
          prefix + Failures.describe(e),
          "export them with: trimaran stream keys --to FILE");
    } catch (TrimaranException e) {
      throw e.withMessage(prefix + e.message());
    }
  }
}
