/** Starts the caches under comparison as standalone servers on loopback, without persistence. */
@NullMarked
package dev.trimaran.benchmarks.cache.server;

import org.jspecify.annotations.NullMarked;
