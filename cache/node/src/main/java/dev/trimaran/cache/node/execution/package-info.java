/**
 * In-process access to a cache node. {@link dev.trimaran.cache.node.execution.Inside} sends
 * commands to the engine. {@link dev.trimaran.cache.node.execution.DirectReads} serves the hits and
 * misses of an embedded cache without a command.
 *
 * <pre>{@code
 * reader:      take stamp --> look up, copy --> validate --> return the copy
 *                                                  | the store has changed
 *                                                  +--> repeat under the read lock
 * writer:      write lock --> one request --> unlock
 *                 | unavailable
 *                 +--> send the request to the event loop
 * event loop:  keep writers out --> I/O, and requests under the write lock --> let writers in
 * }</pre>
 *
 * <p>See {@code docs/internals/cache.md} for details.
 */
@NullMarked
package dev.trimaran.cache.node.execution;

import org.jspecify.annotations.NullMarked;
