/**
 * Measures the memory and CPU use of the benchmark's processes, the CPU use of unrelated processes,
 * and the latency of the disk and the loopback interface.
 */
@NullMarked
package dev.trimaran.benchmarks.machine;

import org.jspecify.annotations.NullMarked;
