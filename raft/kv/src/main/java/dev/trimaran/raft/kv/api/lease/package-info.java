/**
 * The {@code Lease} service. The leader counts down each lease's TTL, and revokes an expired lease
 * through the log.
 */
@NullMarked
package dev.trimaran.raft.kv.api.lease;

import org.jspecify.annotations.NullMarked;
