/** Measures the throughput of two Redis-compatible servers with redis-benchmark. */
@NullMarked
package dev.trimaran.benchmarks.cache.throughput;

import org.jspecify.annotations.NullMarked;
