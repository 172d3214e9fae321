/**
 * Loads keys into a server as fast as possible by pipelining, using the Redis or memcached
 * protocol.
 */
@NullMarked
package dev.trimaran.benchmarks.cache.resp;

import org.jspecify.annotations.NullMarked;
