/**
 * Measures the memory and CPU use of the benchmark's processes, and the CPU use of unrelated
 * processes.
 */
@NullMarked
package dev.trimaran.benchmarks.machine;

import org.jspecify.annotations.NullMarked;
