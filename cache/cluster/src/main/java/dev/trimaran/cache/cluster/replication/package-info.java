/**
 * Keeps the copies of virtual nodes: streams effects, counts acknowledgements, resyncs, and changes
 * in-sync sets.
 *
 * <pre>{@code
 * engine --effects--> Primaries --units--> Link --> Copies --> Holdings --> engine
 *                      |   |  ^                       |           |
 *        Reconfiguration Resync +--acknowledgements---+       Backlog, the append log
 * }</pre>
 *
 * <p>All that one request does to a virtual node is a <i>unit</i>. It has one version, names the
 * version before it, and a copy applies it only on top of that. Each version has one author, so two
 * holders with the same last version have the same entries.
 *
 * <p>A copy that is behind gets the missing units from the {@link
 * dev.trimaran.cache.cluster.replication.Backlog}. Any other leaves the in-sync set, and then gets
 * a {@link dev.trimaran.cache.cluster.replication.Resync}: that is also how data moves.
 *
 * <p>More in docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.replication;

import org.jspecify.annotations.NullMarked;
