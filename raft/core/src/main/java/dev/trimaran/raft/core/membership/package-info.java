/**
 * Tracks the current membership configuration. This is the latest configuration in the log, whether
 * or not it is committed (Raft paper, section 6). In this example, entry 13 contains configuration
 * A and entry 16 contains configuration B:
 *
 * <pre>
 *   log index        ...  12  13  14  15  16  17
 *   configuration             A           B
 *                             │           └ takes effect as soon as entry 16 is appended
 *                             └ takes effect again if entry 16 is removed by a truncation
 * </pre>
 *
 * <p>A configuration is stored in a log entry, so all nodes agree on its position. A node must use
 * the configuration without waiting for the entry to be committed, because committing the entry
 * already requires a majority of the new voters. An uncommitted entry can still be overwritten, so
 * {@link dev.trimaran.raft.core.membership.ConfigurationHistory} keeps every configuration that
 * could take effect again after a truncation. The other configurations are discarded whenever a
 * snapshot is taken.
 *
 * <p>{@link dev.trimaran.raft.core.quorum.Quorum} computes majorities for the current
 * configuration, and {@code replication.Reconfiguration} lists the rules for changing it. See
 * {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.membership;

import org.jspecify.annotations.NullMarked;
