/**
 * In-process access to a cache node. {@link dev.trimaran.cache.node.execution.Inside} sends
 * commands to the event loop. {@link dev.trimaran.cache.node.execution.DirectReads} serves the hits
 * of an embedded cache on the caller's thread instead.
 *
 * <pre>{@code
 * caller:      take stamp --> look up, copy --> validate --> return the copy
 *                                                  | the store has changed
 *                                                  +--> repeat under the read lock
 * event loop:  write lock --> one request --> unlock
 * }</pre>
 *
 * <p>See {@code docs/internals/cache.md} for details.
 */
@NullMarked
package dev.trimaran.cache.node.execution;

import org.jspecify.annotations.NullMarked;
