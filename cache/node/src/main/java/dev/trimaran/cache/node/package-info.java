/**
 * A cache node, which serves the Redis protocol over sockets, persists its data to files, and can
 * be embedded in a Java application.
 *
 * <pre>
 *   Cache        the typed Java API for an embedded node
 *   CacheNode -> listener     sockets, requests, replies
 *             -> execution    runs the core's engine on the event loop
 *             -> persistence  append-only log and snapshots
 * </pre>
 *
 * <p>One thread, the event loop, owns all data. It reads requests from the sockets, executes them
 * and writes the replies, so the data needs no locks. Calls to the embedded API are passed to the
 * same thread as Redis commands, so Java callers and Redis clients see the same data.
 *
 * <p>See {@code docs/internals/cache.md} for the design.
 */
@NullMarked
package dev.trimaran.cache.node;

import org.jspecify.annotations.NullMarked;
