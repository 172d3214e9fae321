/**
 * Tracks the current membership configuration. This is the latest configuration in the log, whether
 * or not it is committed (Raft paper, section 6).
 *
 * <pre>
 *   log              ...  12  13  14  15  16  17
 *   configurations         A           B
 *                          │           └ takes effect as soon as entry 15 is appended
 *                          └ takes effect again if the log is truncated at entry 15
 * </pre>
 *
 * <p>A configuration is stored in a log entry, so all nodes agree on its position. A node must use
 * the configuration without waiting for the entry to be committed, because committing the entry
 * already requires a majority of the new voters. An uncommitted entry can still be overwritten, so
 * {@link dev.trimaran.raft.core.membership.Membership} remembers every configuration that a
 * truncation could restore. Older configurations are discarded with each snapshot.
 *
 * <p>{@link dev.trimaran.raft.core.quorum.Quorum} computes majorities for the current
 * configuration. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.membership;

import org.jspecify.annotations.NullMarked;
