/** Compares the key-value store with etcd: puts, linearizable reads, memory and restart time. */
@NullMarked
package dev.trimaran.benchmarks.kv;

import org.jspecify.annotations.NullMarked;
