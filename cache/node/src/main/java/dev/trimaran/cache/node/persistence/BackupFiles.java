package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.BackupManifest;
import dev.trimaran.cache.cluster.replication.StoredRecords;
import dev.trimaran.cache.core.model.Arguments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one or more Trimaran snapshots that an operator has copied into an empty data directory.
 *
 * <p>Snapshots of the nodes of one cluster overlap and differ in age. They are replayed as if they
 * were a single snapshot that holds the newest complete replica of each shard, and the function
 * libraries of the most recent file. Replicas are never merged, because that would bring deleted
 * keys back. Incomplete replicas are skipped. The files are never modified.
 */
final class BackupFiles {

  private static final Logger LOG = LoggerFactory.getLogger(BackupFiles.class);

  /**
   * A snapshot of a cluster node.
   *
   * @param chosen the shards that are loaded from this file
   */
  private record Snapshot(String name, BackupManifest manifest, BitSet chosen) {}

  private BackupFiles() {}

  /** Replays the files. This method blocks until they have been read. */
  static void read(Disk disk, List<String> names, Replayer target) throws IOException {
    List<Snapshot> snapshots = new ArrayList<>();
    for (String name : names) {
      BackupManifest manifest = manifest(disk, name);
      if (manifest == null && names.size() == 1) {
        Recovery.readCopy(disk, name, target);
        LOG.info("loaded a Trimaran snapshot from {}", disk.describe(name));
        return;
      }
      if (manifest == null) {
        throw cannotCombine(disk, names, name + " is the snapshot of a standalone cache");
      }
      snapshots.add(new Snapshot(name, manifest, new BitSet()));
      if (manifest.clusterId() != snapshots.getFirst().manifest().clusterId()) {
        throw cannotCombine(
            disk, names, names.getFirst() + " and " + name + " were taken from different clusters");
      }
      if (manifest.shards() != snapshots.getFirst().manifest().shards()) {
        throw cannotCombine(
            disk, names, "the cluster was sharded between " + names.getFirst() + " and " + name);
      }
    }
    snapshots.sort(
        Comparator.comparingLong((Snapshot each) -> each.manifest().takenMs()).reversed());
    BackupManifest combined = choose(snapshots);
    combined.writeTo(
        record -> target.replay(combined.takenMs(), 0, BackupManifest.request(record)));
    for (Snapshot snapshot : snapshots) {
      replay(disk, snapshot, snapshot.equals(snapshots.getFirst()), target);
    }
  }

  static IOException cannotCombine(Disk disk, List<String> names, String reason) {
    return new IOException(
        "cannot restore %s in %s together: %s; keep only the snapshots of one cluster's nodes"
            .formatted(String.join(", ", names), disk.place(), reason));
  }

  /** Chooses the file to load each shard from, and returns the manifest of the result. */
  private static BackupManifest choose(List<Snapshot> snapshots) {
    BackupManifest newest = snapshots.getFirst().manifest();
    BackupManifest combined =
        new BackupManifest(newest.clusterId(), newest.shards(), newest.takenMs());
    for (int i = 0; i < combined.shards(); i++) {
      int shard = i;
      Snapshot best =
          Collections.max(
              snapshots, Comparator.comparingLong(each -> each.manifest().version(shard)));
      if (best.manifest().version(shard) != BackupManifest.MISSING) {
        best.chosen().set(shard);
        combined.add(shard, best.manifest().version(shard));
      }
    }
    return combined;
  }

  private static void replay(Disk disk, Snapshot snapshot, boolean withLibraries, Replayer target)
      throws IOException {
    Recovery.readCopy(
        disk,
        snapshot.name(),
        (timeMs, database, request) -> {
          WireReader record = StoredRecords.of(request);
          int shard = record == null ? -1 : BackupManifest.dataShard(record);
          if (record == null ? withLibraries : shard >= 0 && snapshot.chosen().get(shard)) {
            target.replay(timeMs, database, request);
          }
        });
    LOG.info(
        "loaded {} of {} shards from the snapshot {}",
        snapshot.chosen().cardinality(),
        snapshot.manifest().shards(),
        disk.describe(snapshot.name()));
  }

  /** Reads the start of a snapshot. Returns null if the snapshot is not that of a cluster node. */
  private static @Nullable BackupManifest manifest(Disk disk, String name) throws IOException {
    HeaderReader header = new HeaderReader();
    Recovery.readCopyWhile(disk, name, header, () -> !header.hasEnded);
    if (header.isRestoring) {
      throw new IOException(
          disk.describe(name)
              + " was written during an unfinished restore; use the original snapshots instead");
    }
    return header.manifest;
  }

  /** Collects the records that precede a snapshot's libraries and entries. */
  private static final class HeaderReader implements Replayer {

    private @Nullable BackupManifest manifest;
    private boolean isRestoring;
    private boolean hasEnded;

    @Override
    public void replay(long timeMs, int database, Arguments request) {
      WireReader record = StoredRecords.of(request);
      if (record == null || BackupManifest.dataShard(record) >= 0) {
        hasEnded = true;
      } else if (!hasEnded && !isRestoring) {
        isRestoring = BackupManifest.marksRestore(record);
        manifest = BackupManifest.after(manifest, record, timeMs);
      }
    }
  }
}
