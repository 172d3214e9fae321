package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.cluster.ClusterNode;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.replication.ReplicaLoader;
import dev.trimaran.cache.cluster.replication.SnapshotRecords;
import dev.trimaran.cache.cluster.replication.StoredRecords;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.function.Consumer;

/**
 * Provides the data that a cluster node writes to a snapshot. Each cache entry is written as a
 * record that includes the entry's version and the shard that it belongs to.
 */
public final class ClusterSource implements SnapshotSource {

  private final StoreSource standalone;
  private final ClusterNode node;
  private final ShardStore store;
  private final SnapshotRecords records;
  private final View key = new View();

  public ClusterSource(StoreSource standalone, ClusterNode node, ShardStore store) {
    this.standalone = standalone;
    this.node = node;
    this.store = store;
    records = new SnapshotRecords(node.replicaStore());
  }

  @Override
  public Databases databases() {
    return standalone.databases();
  }

  @Override
  public long entryCount() {
    return store.count();
  }

  @Override
  public long changes() {
    return standalone.changes();
  }

  /**
   * Starts the snapshot and writes the Lua function libraries to it. A restarting node does not
   * need this copy, because it gets the libraries from the cluster. They are included so that the
   * snapshot also works as a backup.
   */
  @Override
  public Moment begin(EntryRequests.Sink sink) {
    node.primaries().units().commit();
    long[] versions = records.begin(record -> write(record, sink));
    standalone.begin(sink);
    return (keys, place) -> keys.version(place) <= versions[records.shard(keys, place)];
  }

  @Override
  public long peek(Keyspace keys, byte[] array, int offset, int length) {
    return store.peek(keys.number(), key.of(array, offset, length));
  }

  @Override
  public void describe(Keyspace keys, long place, EntryRequests.Sink sink) {
    write(records.describe(keys, place), sink);
  }

  @Override
  public void describePart(
      DatabaseKey entry, long version, Consumer<EntryRequests.Sink> requests, Batch sink) {
    int shard = store.slots().shard(entry.bytes(), 0, entry.bytes().length);
    Wire record = records.entryRecord(shard, version);
    StoredRecords.begin(sink);
    sink.nestedArgument(record, requests);
  }

  /**
   * A snapshot interrupts every resync into this node, and an interrupted value is sent again from
   * its start. If the log growth caused by a resync could start a snapshot, a value larger than the
   * growth limit would never arrive. Imported data also waits, because the cluster may still reject
   * it.
   */
  @Override
  public boolean postponesSnapshots() {
    ReplicaLoader loader = node.replicaStore().loader();
    return records.wouldInterruptResync() || loader.hasOwnData() || loader.backup() != null;
  }

  private static void write(Wire record, EntryRequests.Sink sink) {
    StoredRecords.write(record.array(), 0, record.length(), sink);
  }
}
