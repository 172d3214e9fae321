package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.StoredRecords;
import dev.trimaran.cache.core.model.Arguments;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** The shards of which a stopped cluster node has a complete replica in its snapshot and logs. */
public final class SavedShards {

  private final BitSet complete = new BitSet();
  private boolean hasStandaloneData;
  private int total;
  private long savedMs;

  private SavedShards() {}

  /** Reads the files without loading their keys. This method blocks and changes nothing. */
  public static SavedShards read(Disk disk) throws IOException {
    var shards = new SavedShards();
    Recovery.read(disk, (timeMs, database, request) -> shards.track(timeMs, request));
    return shards;
  }

  private void track(long timeMs, Arguments request) {
    savedMs = Math.max(savedMs, timeMs);
    WireReader record = StoredRecords.of(request);
    if (record == null) {
      hasStandaloneData |= total == 0;
      return;
    }
    RecordKind kind = RecordKind.read(record);
    int shard = record.small();
    switch (kind) {
      case CLUSTER -> {
        record.fixed();
        boolean hasAllKeys = hasStandaloneData || (total == 1 && complete.get(0));
        total = record.small();
        if (hasAllKeys) {
          complete.set(0, total); // The cluster was formed from this node's keys, or was sharded.
          hasStandaloneData = false;
        }
      }
      case END -> complete.set(shard);
      case BEGIN, DROP -> complete.clear(shard);
      case UNIT -> {
        // In a log, only these records have a time. It follows two versions.
        record.fixed();
        record.fixed();
        savedMs = Math.max(savedMs, record.number());
      }
      case ENTRY -> {}
    }
  }

  /** Returns whether no complete replica is saved. */
  public boolean isEmpty() {
    return complete.isEmpty() && !hasStandaloneData;
  }

  /** Returns the number of the cluster's shards, or 0 if the files do not record it. */
  public int total() {
    return total;
  }

  /** Returns the shards below {@link #total} that have no complete replica. */
  public List<Integer> missing() {
    return IntStream.range(0, total).filter(shard -> !complete.get(shard)).boxed().toList();
  }

  /** Returns the time of the latest snapshot or logged write in epoch milliseconds, or 0. */
  public long savedMs() {
    return savedMs;
  }
}
