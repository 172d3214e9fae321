/** Locates the programs that a benchmark compares. */
@NullMarked
package dev.trimaran.benchmarks.process;

import org.jspecify.annotations.NullMarked;
