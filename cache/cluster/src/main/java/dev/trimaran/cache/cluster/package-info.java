/**
 * A node of a cache cluster, without I/O, and the commands that report on the cluster.
 *
 * <pre>{@code
 * Input, client requests, time --> ClusterNode --> Effect, log records, replies
 *                                       |
 *          link -- gossip -- failover -- replication -- routing -- the engine
 * }</pre>
 *
 * <p>Start with {@link dev.trimaran.cache.cluster.ClusterNode}, which documents the order of work
 * in a batch. The package {@link dev.trimaran.cache.cluster.ring} explains how consistent hashing
 * assigns keys to nodes.
 *
 * <p>See {@code docs/internals/cache-cluster.md} for details.
 */
@NullMarked
package dev.trimaran.cache.cluster;

import org.jspecify.annotations.NullMarked;
