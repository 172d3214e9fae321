/**
 * The replicated state machine of the key-value store.
 *
 * <p>{@code KvMachine} applies each committed log entry to the state, which consists of key
 * versions, leases, users, roles, members and alarms. It returns a {@code KvResult} for the client
 * that proposed the entry. Other threads read the state through {@code KvReader}.
 *
 * <pre>
 *   log entry ──► KvMachine ──updates──► state ◄──reads── KvReader
 *                     └──returns──► KvResult
 * </pre>
 *
 * <p>Each log entry holds a command, which consists of a one-byte type code followed by the encoded
 * request. Every node applies the same commands in the same order on a single thread, and so
 * reaches the same state. See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.machine;

import org.jspecify.annotations.NullMarked;
