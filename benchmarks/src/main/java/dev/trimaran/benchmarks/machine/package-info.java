/** Measures memory use and the CPU use of both benchmark processes and unrelated processes. */
@NullMarked
package dev.trimaran.benchmarks.machine;

import org.jspecify.annotations.NullMarked;
