/**
 * Measures the memory used per cache entry, by comparing a server's resident memory before and
 * after the entries are loaded.
 */
@NullMarked
package dev.trimaran.benchmarks.cache.memory;

import org.jspecify.annotations.NullMarked;
