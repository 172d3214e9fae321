/**
 * A replicated key-value store that implements the etcd v3 API on a group of {@link
 * dev.trimaran.raft.node.RaftNode}s.
 *
 * <p>The {@code api} package serves the gRPC calls and proposes each write to the Raft log. Once a
 * write is committed, the state machine in {@code machine} applies it on every node. The {@code
 * mvcc} package stores the keys with their earlier versions, so that reads and watches can start at
 * a past revision. In the diagram, an arrow points from a package to a package that it uses.
 *
 * <pre>
 *   api ──► machine ─┬─► txn ───► mvcc
 *                    ├─► watch ─► mvcc
 *                    ├─► auth ──► lease
 *                    └─► lease
 * </pre>
 *
 * <p>See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv;

import org.jspecify.annotations.NullMarked;
