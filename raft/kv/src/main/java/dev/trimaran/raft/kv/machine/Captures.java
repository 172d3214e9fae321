package dev.trimaran.raft.kv.machine;

import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Pins;
import dev.trimaran.raft.kv.mvcc.Version;
import java.util.ArrayList;
import java.util.List;

/**
 * Captures the store on any thread while commands are being applied. A capture needs no Raft
 * proposal, so a node that has lost its quorum can still be backed up.
 *
 * <p>Keys have a history, but leases do not, so the two must be read at the same moment. Otherwise
 * a capture could contain a key whose lease is missing, and the key would never expire. Commands
 * that grant or revoke a lease therefore hold this object's lock. Other commands take no lock.
 */
final class Captures {

  private final MvccStore store;
  private final LeaseTable leases;

  /**
   * The writer's revision after the last grant or revocation. The lease table matches every
   * revision from this one on. A snapshot from the leader only ever raises the store's revision, so
   * an older value is harmless.
   */
  private long leaseRevision;

  /** A capture whose versions have not been collected yet. */
  private record Moment(
      long revision, long compacted, List<LeaseTable.Lease> leases, long restoreCount) {}

  Captures(MvccStore store, LeaseTable leases) {
    this.store = store;
    this.leases = leases;
  }

  /** Runs a change of the lease table, together with its changes of keys, on the writer thread. */
  synchronized void changeLeases(Runnable change) {
    change.run();
    leaseRevision = store.writerRevision();
  }

  StoreCapture take() {
    while (true) {
      // The pin comes first, so that nothing is freed after the moment has been chosen.
      try (Pins.Pin _ = store.pin(0)) {
        Moment moment = store.read(_ -> now());
        List<Version> versions = new ArrayList<>();
        store
            .newest()
            .forEachRemaining(newest ->
                newest.forEachRetained(moment.revision(), moment.compacted(), versions::add));
        // A snapshot from the leader may have replaced the store during the scan.
        if (store.restoreCount() == moment.restoreCount()) {
          versions.sort(Version.BY_REVISION);
          return new StoreCapture(moment.revision(), moment.compacted(), versions, moment.leases());
        }
      }
    }
  }

  private synchronized Moment now() {
    // A lease command or a compaction may belong to a batch that has not been published yet.
    long compacted = store.compactedRevision();
    long revision = Math.max(store.revision(), Math.max(leaseRevision, compacted));
    return new Moment(revision, compacted, leases.all(), store.restoreCount());
  }
}
