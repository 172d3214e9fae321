/** etcd's semantics for range reads, compares and transactions, implemented on the MVCC store. */
@NullMarked
package dev.trimaran.raft.kv.txn;

import org.jspecify.annotations.NullMarked;
