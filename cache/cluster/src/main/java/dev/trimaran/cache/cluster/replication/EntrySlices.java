package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.commands.dump.ValueSlices;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * Sends entries, and slices of large entries, to a replica that is being resynced.
 *
 * <p>Only the last slice carries the entry's version. The replica stores and logs the other slices
 * with {@link #PARTIAL}, so an interrupted transfer always shows as a difference in the checksums
 * of the next resync, also after a restart from disk.
 */
final class EntrySlices {

  /** The version of an entry that has not been received completely. No write has this version. */
  static final long PARTIAL = 0;

  private final EntryRequests requests = new EntryRequests();
  private final Link link;
  private final int shard;
  private final ClusterRules rules;

  EntrySlices(Link link, int shard, ClusterRules rules) {
    this.link = link;
    this.shard = shard;
    this.rules = rules;
  }

  private Wire begin(long version) {
    return link.begin(RecordKind.ENTRY.code()).number(shard).fixed(version);
  }

  void sendAbsent(DatabaseKey key) {
    EntryRequests.delete(key, begin(PARTIAL));
    link.end();
  }

  /** Sends an entry that is not large as one message. */
  void sendEntry(Keyspace keys, long handle) {
    requests.describe(keys, handle, begin(keys.version(handle)));
    link.end();
  }

  void sendSlice(ValueSlices slices, Keyspace keys, long handle) {
    boolean completes = slices.isAtLastSlice() || rules.has(ClusterBug.SLICE_HAS_FINAL_VERSION);
    slices.write(keys, handle, begin(completes ? keys.version(handle) : PARTIAL));
    link.end();
  }

  /** Sends a request that changes the slices received so far, and leaves the entry partial. */
  void sendCorrection(int database, Arguments request) {
    begin(PARTIAL).request(database, request);
    link.end();
  }
}
