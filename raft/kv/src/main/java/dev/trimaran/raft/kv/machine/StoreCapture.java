package dev.trimaran.raft.kv.machine;

import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.mvcc.Version;
import java.util.List;

/**
 * The store's contents at one moment. The capture shares its immutable versions with the store, so
 * it needs only one reference for each version.
 *
 * @param compactedRevision the oldest readable revision, or -1 if the store was never compacted
 * @param versions all retained versions of all keys, in the order in which they were written
 * @param auth the users and roles, without the token key
 */
public record StoreCapture(
    long revision,
    long compactedRevision,
    List<Version> versions,
    List<LeaseTable.Lease> leases,
    AuthState auth) {}
