package dev.trimaran.cache.cluster.replication;

import static dev.trimaran.cache.cluster.replication.ReplicaStore.OWN_DATA;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.ClusterIds;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.ShardStore;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Loads a node's replicas from its files. Besides the records of the node's own cluster, the files
 * can hold two kinds of data from outside the cluster:
 *
 * <ul>
 *   <li><em>Standalone data</em> was written by a standalone cache or by Redis. It is complete for
 *       every shard.
 *   <li>A <em>backup</em> was written by another cluster. A {@link BackupManifest} lists the shards
 *       for which it is complete.
 * </ul>
 *
 * <p>Such entries all get the version {@link ReplicaStore#OWN_DATA}, which precedes the first
 * epoch. They count as replicas only after {@link #adoptOwnData} or {@link #adoptBackup}.
 */
public final class ReplicaLoader {

  private final ReplicaStore replicaStore;
  private final Wire record = new Wire();

  /** Whether the records that are being read were written by this node's own cluster. */
  private boolean readsOwnRecords;

  /** The backup that has been loaded but not yet adopted, if any. */
  private @Nullable BackupManifest backup;

  /** The cluster that the backup is being restored into, or 0 if it is not known yet. */
  private long targetId;

  ReplicaLoader(ReplicaStore replicaStore) {
    this.replicaStore = replicaStore;
  }

  /**
   * Applies a stored record, or a request that a standalone cache has stored.
   *
   * @param clusterId the cluster that the data directory belongs to, or 0 for none
   */
  void replay(long clusterId, long timeMs, int database, Arguments request) {
    WireReader stored = StoredRecords.of(request);
    if (stored != null) {
      replay(clusterId, timeMs, stored);
    } else if (clusterId == 0 || (!readsOwnRecords && backup == null)) {
      // Any other request loads a function library, and the table has the current libraries.
      Wire effects = record.clear().request(database, request);
      replicaStore.effects(
          new WireReader(effects.array(), 0, effects.length()), ShardStore.OWNED, OWN_DATA, timeMs);
    }
  }

  private void replay(long clusterId, long timeMs, WireReader stored) {
    WireReader in = BackupManifest.reread(stored);
    RecordKind kind = RecordKind.read(in);
    int shard = in.small();
    if (kind == RecordKind.CLUSTER) {
      long id = in.fixed();
      boolean isRestoring = shard == BackupManifest.RESTORING;
      readsOwnRecords = ClusterIds.matches(clusterId, id) || (isRestoring && id == 0);
      if (readsOwnRecords) {
        beginOwnRecords(in.small(), isRestoring);
      } else {
        beginForeignRecords(stored, timeMs);
      }
    } else if (readsOwnRecords) {
      replicaStore.apply(stored);
    } else {
      replayForeign(kind, shard, in);
      backup = BackupManifest.after(backup, stored, timeMs);
    }
  }

  private void beginOwnRecords(int shards, boolean isRestoring) {
    replicaStore.divide(shards);
    if (!isRestoring) {
      backup = null;
      adoptOwnData();
    }
  }

  private void beginForeignRecords(WireReader clusterRecord, long timeMs) {
    // If standalone data precedes the record, the other cluster was formed from that data.
    boolean wasStandalone = hasOwnData();
    BackupManifest next = BackupManifest.after(backup, clusterRecord, timeMs);
    for (int shard = 0; next != null && wasStandalone && shard < next.shards(); shard++) {
      next.add(shard, OWN_DATA);
    }
    backup = next;
  }

  private void replayForeign(RecordKind kind, int shard, WireReader in) {
    if (kind == RecordKind.ENTRY) {
      in.fixed();
      replicaStore.effects(in, ShardStore.OWNED, OWN_DATA, 0);
    } else if (kind == RecordKind.UNIT) {
      divideAsBackup();
      in.fixed();
      in.fixed();
      replicaStore.effects(in, shard, OWN_DATA, in.number());
    } else if (kind == RecordKind.DROP) {
      divideAsBackup();
      replicaStore.store.clear(shard);
    }
  }

  /** Unlike an entry, a unit can affect a whole shard of the cluster that wrote it. */
  private void divideAsBackup() {
    if (backup != null) {
      replicaStore.divide(backup.shards());
    }
  }

  /** Returns whether the node has standalone data that is not yet part of a cluster. */
  public boolean hasOwnData() {
    return backup == null
        && replicaStore.store.count() > 0
        && replicaStore.all().stream().allMatch(replica -> replica.last() == 0);
  }

  /** Turns standalone data, if there is any, into a complete replica of every shard. */
  public void adoptOwnData() {
    if (hasOwnData()) {
      for (Replica replica : replicaStore.all()) {
        replica.markComplete();
        replica.advanceTo(OWN_DATA);
      }
    }
  }

  /** Returns the backup that has been loaded but not yet adopted, or null if there is none. */
  public @Nullable BackupManifest backup() {
    return backup;
  }

  /**
   * Turns the chosen shards of the backup into complete replicas, and deletes the rest.
   *
   * <p>An outdated replica must be deleted rather than resynced. Its entries have the same version
   * as the chosen ones, so the checksums of a resync would not reveal outdated values. Until the
   * log has recorded all deletions, it marks the restore as unfinished, so that the node repeats
   * this step after a crash.
   */
  public void adoptBackup(long clusterId, IntPredicate isChosen) {
    Checks.that(backup != null, "only a backup that has been loaded can be adopted");
    targetId = clusterId;
    Wire mark = restoringRecord();
    replicaStore.storage.append(mark.array(), 0, mark.length());
    for (Replica replica : replicaStore.all()) {
      if (isChosen.test(replica.shard())) {
        replicaStore.begin(replica, OWN_DATA);
        replicaStore.end(replica);
      } else if (replicaStore.store.count(replica.shard()) > 0) {
        replicaStore.drop(replica);
      }
    }
    backup = null;
    replicaStore.join(clusterId);
    replicaStore.storage.replaced(); // A running snapshot still describes the unfinished restore.
  }

  /** Treats the backup as standalone data. */
  public void forgetBackup() {
    backup = null;
  }

  /**
   * Writes the first records of a snapshot during a restore, so that the manifest survives a
   * restart. Returns false and writes nothing at other times.
   */
  boolean describeBackup(Consumer<Wire> records) {
    if (backup == null) {
      return false;
    }
    backup.writeTo(records);
    records.accept(restoringRecord());
    return true;
  }

  private Wire restoringRecord() {
    return record
        .clear()
        .number(RecordKind.CLUSTER.code())
        .number(BackupManifest.RESTORING)
        .fixed(targetId)
        .number(replicaStore.all().size());
  }
}
