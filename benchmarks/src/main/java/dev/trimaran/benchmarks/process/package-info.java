/** Manages the child processes and temporary directories of a benchmark. */
@NullMarked
package dev.trimaran.benchmarks.process;

import org.jspecify.annotations.NullMarked;
