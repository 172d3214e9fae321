/**
 * Measures how long after a key's expiry time the server sends its expiry notification. During the
 * measurement, the server holds many other keys that have a TTL.
 */
@NullMarked
package dev.trimaran.benchmarks.cache.expiry;

import org.jspecify.annotations.NullMarked;
