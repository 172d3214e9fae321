/** Measures the latency of a large cache during its background work. */
@NullMarked
package dev.trimaran.benchmarks.cache.latency;

import org.jspecify.annotations.NullMarked;
