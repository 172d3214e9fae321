/**
 * Clients of the cache, or of another server of the Redis protocol. Tools use {@link
 * dev.trimaran.operations.connection.cache.CacheConnection}, which connects for each request.
 * Applications use {@link dev.trimaran.client.cache.Caches}:
 *
 * <pre>
 *   TypedCache ──► Entries ──► Nodes ──► Link ──► Wire
 *     codecs       commands    retries   batches  socket, TLS
 *       │             │          │         │
 *   Load, Flights     │        Routes      │ invalidations
 *                 NearCache ◄──────────────┘
 * </pre>
 *
 * <p>These connections do not use Jedis. It needs a socket for each concurrent caller, and does not
 * report whether a failed write was sent.
 */
@NullMarked
package dev.trimaran.client.cache;

import org.jspecify.annotations.NullMarked;
