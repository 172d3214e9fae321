/**
 * The replicated table of leases. The table does not track time, because only the leader decides
 * when a lease has expired.
 */
@NullMarked
package dev.trimaran.raft.kv.lease;

import org.jspecify.annotations.NullMarked;
