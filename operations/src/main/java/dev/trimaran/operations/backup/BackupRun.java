package dev.trimaran.operations.backup;

import static dev.trimaran.operations.model.ProgressListener.UNKNOWN;
import static java.util.stream.Collectors.joining;

import dev.trimaran.client.config.ClusterConfig;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BadBackupException;
import dev.trimaran.operations.connection.kv.KeyWitness;
import dev.trimaran.operations.format.BackupManifest.Contents;
import dev.trimaran.operations.format.BackupManifest.Store;
import dev.trimaran.operations.format.CacheShape;
import dev.trimaran.operations.format.ClusterBackup;
import dev.trimaran.operations.format.ClusterBackupWriter;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One backup of a cluster into a directory. */
final class BackupRun {

  static final String VERIFYING = "verifying the backup";
  private static final String COPYING_CACHE = "copying the cache";

  /** A larger increase between two backups is taken for the jump of a recovery. */
  private static final long MAX_NEW_REVISIONS = 500_000_000;

  /** One step of the backup. */
  private interface Step<T> {
    T run() throws IOException, InterruptedException;
  }

  private final ClusterConfig cluster;
  private final Path directory;
  private final ProgressListener progress;
  private final boolean allowsFewerKeys;

  /** The failures of the systems that could not be copied. */
  private final List<TrimaranException> failures = new ArrayList<>();

  private Optional<CacheShape> cacheShape = Optional.empty();

  BackupRun(
      ClusterConfig cluster, Path directory, ProgressListener progress, boolean allowsFewerKeys) {
    this.allowsFewerKeys = allowsFewerKeys;
    this.cluster = cluster;
    this.directory = directory;
    this.progress = progress;
  }

  /**
   * Takes the backup. If only the cache or the key-value store fails, that system keeps its
   * previous copy, and {@link #requireComplete} reports the failure. The event log is required,
   * because the other systems must not refer to events that the backup lacks.
   *
   * @throws TrimaranException if the backup failed; the previous backup in the directory is then
   *     still valid
   */
  ClusterBackup run() throws IOException, InterruptedException {
    try (ClusterBackupWriter writer =
        step("opening " + directory, () -> ClusterBackupWriter.open(directory))) {
      writer.previous().ifPresent(this::requireSameSystems);
      try {
        return copy(writer);
      } catch (TrimaranException e) {
        TrimaranException first = failures.isEmpty() ? e : failures.getFirst();
        throw writer.previous().isEmpty()
            ? first
            : withState(first, "the previous backup in " + directory + " is unchanged");
      }
    }
  }

  private ClusterBackup copy(ClusterBackupWriter writer) throws InterruptedException {
    Instant started = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Optional<Long> cache = tolerated(COPYING_CACHE, () -> copyCache(writer));
    Optional<Store> store = tolerated(StoreDownload.PHASE, () -> copyStore(writer));
    Optional<Long> events = step(EventBackups.PHASE, () -> copyEvents(writer));
    var copied = new Contents(cache, store, events, cacheShape);
    return step(
        VERIFYING,
        () ->
            writer.finish(
                started, copied, bytes -> progress.count(VERIFYING, bytes, UNKNOWN, Unit.BYTES)));
  }

  /** Returns empty after a failure, if the other systems are still worth copying. */
  private <T> Optional<T> tolerated(String name, Step<Optional<T>> copy)
      throws InterruptedException {
    try {
      return step(name, copy);
    } catch (TrimaranException e) {
      failures.add(e);
      if (failures.size() == cluster.services().size() || e.code().equals("OTHER_BACKUP")) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Throws if {@link #run} could not copy every system. */
  void requireComplete() {
    if (!failures.isEmpty()) {
      String messages = failures.stream().map(TrimaranException::message).collect(joining("; "));
      throw withState(
          failures.getFirst().withMessage(messages),
          "the other systems were copied to " + directory + ", and no earlier copy was lost");
    }
  }

  private static TrimaranException withState(TrimaranException e, String state) {
    return Failures.reword(e, e.message(), e.hint().isEmpty() ? state : e.hint() + "; " + state);
  }

  /** Rejects a backup that would lack a system which the previous backup contains. */
  private void requireSameSystems(Contents previous) {
    requireKept(previous.cacheKeys(), cluster.service(Service.CACHE), "the cache", "add --cache");
    requireKept(
        previous.store(), cluster.service(Service.KV), "the key-value store", "remove --no-store");
    requireKept(
        previous.eventPosition(),
        cluster.service(Service.EVENTS),
        "the event store",
        "remove --no-events");
  }

  private void requireKept(Optional<?> before, Optional<?> now, String system, String remedy) {
    if (before.isPresent() && now.isEmpty()) {
      throw TrimaranException.wrongState(
          "OTHER_BACKUP",
          "the backup in " + directory + " includes " + system + ", but the new backup would not",
          remedy + ", or choose another directory");
    }
  }

  private Optional<Long> copyCache(ClusterBackupWriter writer)
      throws IOException, InterruptedException {
    ServiceConfig cache = cluster.service(Service.CACHE).orElse(null);
    if (cache == null) {
      return Optional.empty();
    }
    var download =
        new CacheDownload(cache, keys -> progress.count(COPYING_CACHE, keys, UNKNOWN, Unit.KEYS));
    long keys = download.saveTo(writer.cacheFile(), RdbFormat.redis);
    long before = writer.previous().flatMap(Contents::cacheKeys).orElse(-1L);
    if (before >= 0) {
      ClusterBackup previous = ClusterBackup.open(directory);
      Path file = previous.cache().orElseThrow();
      boolean hasRestarted = download.hasRestartedSince(previous.manifest().started());
      requireNoLoss("keys", before, keys, hasRestarted);
      if (before == 0) {
        requireNoLoss(
            "bytes of function libraries",
            CacheDownload.contentBytes(file),
            CacheDownload.contentBytes(writer.cacheFile()),
            hasRestarted);
      }
    }
    cacheShape = download.shape();
    return Optional.of(keys);
  }

  private void requireNoLoss(String unit, long before, long now, boolean hasRestarted) {
    if (!allowsFewerKeys && BackupLoss.isLikely(before, now, hasRestarted)) {
      throw TrimaranException.wrongState(
          "DATA_WOULD_BE_LOST",
          "it has %s %s, but the previous backup has %s and may be their only copy"
              .formatted(now, unit, before),
          "choose another directory, or add --allow-fewer-keys if the data was meant to be deleted");
    }
  }

  private Optional<Store> copyStore(ClusterBackupWriter writer)
      throws IOException, InterruptedException {
    ServiceConfig config = cluster.service(Service.KV).orElse(null);
    if (config == null) {
      return Optional.empty();
    }
    Optional<Store> stored = writer.previous().flatMap(Contents::store);
    var download =
        new StoreDownload(config, progress, stored.map(Store::witness).flatMap(KeyWitness::parse));
    Store store = download.saveTo(writer.storeFile());
    Store previous = stored.orElse(store);
    if (!continues(previous, store) || download.hasOtherHistory()) {
      throw TrimaranException.wrongState(
          "OTHER_BACKUP",
          directory
              + " has the backup of another cluster, or of this cluster before it was wiped or"
              + " recovered",
          "start a new backup in an empty directory");
    }
    requireNoLoss("keys", previous.keys(), store.keys(), false);
    return Optional.of(store);
  }

  /**
   * Returns whether a store continues the history of the one in the previous backup. A cluster
   * keeps its ID if it is wiped, which lowers its revision, or recovered, which makes the revision
   * jump. In both cases the previous backup may be the only copy of the lost keys.
   */
  static boolean continues(Store previous, Store current) {
    long newRevisions = current.revision() - previous.revision();
    return previous.clusterId() == current.clusterId()
        && newRevisions >= 0
        && newRevisions < MAX_NEW_REVISIONS;
  }

  private Optional<Long> copyEvents(ClusterBackupWriter writer)
      throws IOException, InterruptedException {
    ServiceConfig events = cluster.service(Service.EVENTS).orElse(null);
    if (events == null) {
      return Optional.empty();
    }
    return Optional.of(new EventBackups(events).append(Backup.open(writer.eventLog()), progress));
  }

  /** Runs a step, and adds to any error which step failed. */
  private <T> T step(String name, Step<T> step) throws InterruptedException {
    progress.status(name + ": ...");
    try {
      return step.run();
    } catch (BadBackupException e) {
      throw TrimaranException.failed("BAD_BACKUP", Failures.describe(e), "");
    } catch (IOException e) {
      String hint = "check the free space and the permissions of " + directory + ", then try again";
      throw failed(name, TrimaranException.failed("NO_BACKUP", Failures.describe(e), hint));
    } catch (TrimaranException e) {
      throw failed(name, e);
    }
  }

  private TrimaranException failed(String step, TrimaranException cause) {
    // A backup only reads, so the advice for a write with an unknown outcome does not apply.
    boolean isIndefinite = cause instanceof OutcomeUnknown;
    String message = cause.detail();
    String hint =
        isIndefinite
            ? "check trimaran status, then try again; for very large keys, increase --timeout"
            : cause.hint();
    TrimaranException error =
        isIndefinite ? TrimaranException.failed("NO_BACKUP", message, hint) : cause;
    return Failures.reword(error, "the backup failed while " + step + ": " + message, hint);
  }
}
