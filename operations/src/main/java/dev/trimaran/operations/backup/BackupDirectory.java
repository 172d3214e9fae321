package dev.trimaran.operations.backup;

import dev.trimaran.client.config.ClusterConfig;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.format.BackupManifest;
import dev.trimaran.operations.format.ClusterBackup;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory that holds one backup of a whole cluster. */
public final class BackupDirectory {

  /**
   * The options of a backup.
   *
   * @param allowsFewerKeys whether to replace the previous backup even if the cache or the
   *     key-value store has lost most of its keys since then
   */
  public record Options(boolean allowsFewerKeys, BackupKeys keys) {
    public static final Options DEFAULT = new Options(false, BackupKeys.UNDECIDED);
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
    ServiceConfig events = cluster.service(Service.EVENTS).orElse(null);
    if (events != null) {
      options.keys().check(events, directory);
    } else if (options.keys().file().isPresent()) {
      throw TrimaranException.usage(
          "--keys-to needs the event store", "remove --keys-to or --no-events");
    }
    var run = new BackupRun(cluster, directory, progress, options.allowsFewerKeys());
    ClusterBackup backup = run.run();
    // The new events need their keys, even if another system has failed.
    long subjects = events == null ? 0 : options.keys().export(events, directory);
    run.requireComplete();
    return new Summary(backup.manifest(), backup.bytes(), subjects);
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
