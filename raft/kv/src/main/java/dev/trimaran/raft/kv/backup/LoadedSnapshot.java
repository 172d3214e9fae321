package dev.trimaran.raft.kv.backup;

import dev.trimaran.raft.kv.machine.KvMachine;

/**
 * An etcd snapshot that has been loaded into memory.
 *
 * @param machine a state machine with the snapshot's keys, leases, users and roles
 * @param revision the snapshot's revision, before it was raised
 * @param hasChecksum false for a copy of etcd's database file, whose values cannot be verified
 * @param hasCorruptAlarm whether etcd had found that its members' data differs
 */
public record LoadedSnapshot(
    KvMachine machine, long revision, boolean hasChecksum, boolean hasCorruptAlarm) {}
