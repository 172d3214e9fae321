package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.function.Consumer;

/**
 * Produces the records of a cluster node's snapshot: the cluster's ID, the state of each replica,
 * and then the entries. A returned record is valid until the next call.
 */
public final class SnapshotRecords {

  private final ReplicaStore replicas;
  private final Wire record = new Wire();
  private final EntryRequests requests = new EntryRequests();

  public SnapshotRecords(ReplicaStore replicas) {
    this.replicas = replicas;
  }

  /**
   * Starts a snapshot by passing on its first records. Interrupts every resync into this node,
   * because a resync writes entries with old versions, which the snapshot would take for its own.
   *
   * @return for each shard, the last version that belongs to the snapshot
   */
  public long[] begin(Consumer<Wire> records) {
    if (!replicas.loader().describeBackup(records)) {
      records.accept(replicas.clusterRecord());
    }
    long[] versions = new long[replicas.all().size()];
    for (Replica replica : replicas.all()) {
      int shard = replica.shard();
      replica.interrupt();
      versions[shard] = Math.max(replica.last(), ReplicaStore.OWN_DATA);
      if (replica.last() != 0) {
        records.accept(RecordKind.BEGIN.begin(record.clear(), shard).fixed(replica.last()));
      }
      if (replica.isComplete()) {
        records.accept(RecordKind.END.begin(record.clear(), shard));
      }
    }
    return versions;
  }

  /** Returns whether {@link #begin} would interrupt a resync. */
  public boolean wouldInterruptResync() {
    return replicas.all().stream().anyMatch(Replica::isResyncing);
  }

  public int shard(Keyspace keys, long handle) {
    return replicas
        .store
        .slots()
        .shard(keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle));
  }

  /** Starts an entry record, to which the caller adds requests. */
  public Wire entryRecord(int shard, long version) {
    return RecordKind.ENTRY.begin(record.clear(), shard).fixed(version);
  }

  /** Returns the record of an entry that is not large. */
  public Wire describe(Keyspace keys, long handle) {
    requests.describe(keys, handle, entryRecord(shard(keys, handle), keys.version(handle)));
    return record;
  }
}
