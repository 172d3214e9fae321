/**
 * The replicated state machine, which applies committed commands and returns their results.
 *
 * <pre>
 *   log entry ──► KvMachine ──► versions, leases, members, alarms ──► KvReader (any thread)
 *                     └──► KvResult
 * </pre>
 *
 * A command in the log consists of one byte for its kind, followed by the API request as the client
 * sent it. Every node applies the same commands in the same order on a single thread, and so
 * reaches the same state. See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.machine;

import org.jspecify.annotations.NullMarked;
