package dev.trimaran.raft.kv.machine;

import dev.trimaran.raft.kv.auth.AuthState;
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
 * that grant or revoke a lease therefore hold this object's lock. So do changes of users and roles,
 * which have no history either. Other commands take no lock.
 */
final class Captures {

  private final MvccStore store;
  private final LeaseTable leases;
  private final PublishedAuth auth;

  /**
   * The writer's revision after the last change of the leases or the auth state. Both match every
   * revision from this one on. A snapshot from the leader only ever raises the store's revision, so
   * an older value is harmless.
   */
  private long unversionedRevision;

  /** A capture whose versions have not been collected yet. */
  private record Moment(
      long revision,
      long compacted,
      List<LeaseTable.Lease> leases,
      AuthState auth,
      long restoreCount) {}

  Captures(MvccStore store, LeaseTable leases, PublishedAuth auth) {
    this.store = store;
    this.leases = leases;
    this.auth = auth;
  }

  /**
   * Runs a change of the leases or the auth state, with its changes of keys, on the writer thread.
   */
  synchronized void changeUnversioned(Runnable change) {
    change.run();
    unversionedRevision = store.writerRevision();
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
          return new StoreCapture(
              moment.revision(), moment.compacted(), versions, moment.leases(), moment.auth());
        }
      }
    }
  }

  private synchronized Moment now() {
    // A lease command, an auth change or a compaction may belong to a batch that has not been
    // published yet.
    long compacted = store.compactedRevision();
    long revision = Math.max(store.revision(), Math.max(unversionedRevision, compacted));
    return new Moment(
        revision, compacted, leases.all(), auth.get().withoutTokenKey(), store.restoreCount());
  }
}
