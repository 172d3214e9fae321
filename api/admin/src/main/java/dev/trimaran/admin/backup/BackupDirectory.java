package dev.trimaran.admin.backup;

import dev.trimaran.admin.format.BackupManifest;
import dev.trimaran.admin.format.ClusterBackup;
import dev.trimaran.admin.model.ProgressListener;
import dev.trimaran.admin.model.ProgressListener.Unit;
import dev.trimaran.client.config.ClusterConfig;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A directory that holds one backup of a whole cluster. */
public final class BackupDirectory {

  /**
   * The options of a backup.
   *
   * @param allowsFewerKeys whether to replace the previous backup even if the cache or the
   *     key-value store has lost most of its keys since then
   * @param keyFile the file to export the encryption keys to, which must be outside the backup
   */
  public record Options(boolean allowsFewerKeys, Optional<Path> keyFile) {
    public static final Options DEFAULT = new Options(false, Optional.empty());
  }

  /**
   * A complete and verified backup.
   *
   * @param subjects the number of data subjects whose keys the call has exported
   */
  public record Summary(BackupManifest manifest, long bytes, long subjects) {}

  private final Path directory;
  private final ProgressListener progress;

  public BackupDirectory(Path directory, ProgressListener progress) {
    this.directory = directory;
    this.progress = progress;
  }

  /**
   * Backs up the systems that {@code cluster} lists. The previous backup stays valid until the new
   * backup is complete.
   *
   * @throws TrimaranException if a system cannot be copied, or if the previous backup may be the
   *     only copy of data that the new backup lacks
   */
  public Summary update(ClusterConfig cluster, Options options)
      throws IOException, InterruptedException {
    if (cluster.services().isEmpty()) {
      throw TrimaranException.usage("there is nothing to back up", "select at least one system");
    }
    options.keyFile().ifPresent(file -> checkKeyFile(cluster, file));
    var run = new BackupRun(cluster, directory, progress, options.allowsFewerKeys());
    ClusterBackup backup = run.run();
    // The new events need their keys, even if another system has failed.
    long subjects = options.keyFile().map(file -> exportKeys(cluster, file)).orElse(0L);
    run.requireComplete();
    return new Summary(backup.manifest(), backup.bytes(), subjects);
  }

  private void checkKeyFile(ClusterConfig cluster, Path file) {
    if (cluster.service(Service.EVENTS).isEmpty()) {
      throw TrimaranException.usage(
          "--keys-to needs the event store", "remove --keys-to or --no-events");
    }
    if (file.toAbsolutePath().normalize().startsWith(directory.toAbsolutePath().normalize())) {
      throw TrimaranException.usage(
          "--keys-to must be outside the backup; otherwise old copies of the backup would keep"
              + " erased personal data readable",
          "choose a file outside " + directory);
    }
  }

  private long exportKeys(ClusterConfig cluster, Path file) {
    progress.status("exporting the encryption keys: ...");
    String prefix = "the backup in " + directory + " was written, but the keys were not exported: ";
    try {
      return new EventBackups(cluster.service(Service.EVENTS).orElseThrow()).saveKeys(file, false);
    } catch (IOException e) {
      throw TrimaranException.failed(
          "BAD_FILE",
          prefix + Failures.describe(e),
          "export them with: trimaran stream keys --to FILE");
    } catch (TrimaranException e) {
      throw e.withMessage(prefix + e.message());
    }
  }

  /** Compares every file of the backup with its checksum. This needs no cluster. */
  public Summary verify() {
    if (!ClusterBackup.existsIn(directory)) {
      throw TrimaranException.wrongState(
          "NO_BACKUP",
          directory
              + (Files.exists(directory) ? " is not a backup of a cluster" : " does not exist"),
          "pass a directory written by trimaran backup; check a backup of the event store alone"
              + " with trimaran stream verify");
    }
    try {
      ClusterBackup backup = ClusterBackup.open(directory);
      long total = backup.bytes();
      backup.verify(bytes -> progress.count(BackupRun.VERIFYING, bytes, total, Unit.BYTES));
      return new Summary(backup.manifest(), total, 0);
    } catch (IOException e) {
      throw TrimaranException.failed("BAD_BACKUP", Failures.describe(e), "");
    }
  }
}
