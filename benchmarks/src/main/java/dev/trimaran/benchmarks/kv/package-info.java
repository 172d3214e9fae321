/** Measures puts and linearizable reads on Trimaran and etcd in turn. */
@NullMarked
package dev.trimaran.benchmarks.kv;

import org.jspecify.annotations.NullMarked;
