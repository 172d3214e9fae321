/**
 * Range reads, comparisons and transactions with etcd's semantics, implemented on the MVCC store.
 */
@NullMarked
package dev.trimaran.raft.kv.txn;

import org.jspecify.annotations.NullMarked;
