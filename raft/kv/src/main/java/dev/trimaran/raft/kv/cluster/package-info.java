/** Cluster and member IDs, derived from peer addresses in the same way as in etcd. */
@NullMarked
package dev.trimaran.raft.kv.cluster;

import org.jspecify.annotations.NullMarked;
