/**
 * Measures the memory per entry by comparing the resident memory of a process before and after
 * loading.
 */
@NullMarked
package dev.trimaran.benchmarks.cache.memory;

import org.jspecify.annotations.NullMarked;
