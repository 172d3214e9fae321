/**
 * A node of a cache cluster as one pure object, and the commands that show the cluster.
 *
 * <pre>{@code
 * frames, tables, requests, time --> ClusterNode --> frames, proposals, records, replies
 *                                         |
 *      Peers -- Gossip -- Controller -- Primaries, Copies -- Router -- the engine
 * }</pre>
 *
 * <p>The shell passes in what has arrived, then calls {@code flush} once: all that a burst has
 * written to a peer leaves as one frame. The simulator drives the same object.
 *
 * <p>More in docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster;

import org.jspecify.annotations.NullMarked;
