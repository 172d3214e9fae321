/**
 * A cache node, which serves the Redis protocol over sockets, persists its data to files, and can
 * be embedded in a Java application.
 *
 * <p>{@code CacheNode} assembles a node from the subpackages below, and {@code Cache} is the typed
 * Java API for an embedded node.
 *
 * <ul>
 *   <li>{@code listener} reads requests from sockets and writes the replies.
 *   <li>{@code execution} executes the commands.
 *   <li>{@code persistence} writes the append-only log and snapshots.
 * </ul>
 *
 * <p>One thread, the event loop, owns all data. It reads requests from the sockets, executes them
 * and writes the replies, so the data needs no locks. Calls to the embedded API are converted to
 * Redis commands and executed on the same thread, so Java callers and Redis clients see the same
 * data.
 *
 * <p>See {@code docs/internals/cache.md} for the design.
 */
@NullMarked
package dev.trimaran.cache.node;

import org.jspecify.annotations.NullMarked;
