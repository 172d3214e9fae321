/** Connections to the cache, or to another server of the Redis protocol. */
@NullMarked
package dev.trimaran.client.cache;

import org.jspecify.annotations.NullMarked;
