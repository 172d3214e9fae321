/** Measures the delay of expiry notifications while the server holds many other keys with a TTL. */
@NullMarked
package dev.trimaran.benchmarks.cache.expiry;

import org.jspecify.annotations.NullMarked;
