/** Starts the caches under comparison as standalone servers on loopback. */
@NullMarked
package dev.trimaran.benchmarks.cache.server;

import org.jspecify.annotations.NullMarked;
