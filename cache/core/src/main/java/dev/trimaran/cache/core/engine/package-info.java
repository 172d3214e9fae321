/**
 * The engine: a single-threaded cache that takes a client's request and produces its reply. The
 * shell also calls {@code tick} at the time that {@code nextTick} returns.
 *
 * <pre>
 *   request -> Dispatcher      finds the command, checks the argument count
 *           -> CommandChecks   authentication, permissions, memory, subscribed mode
 *           -> PausedRequests  holds the request during CLIENT PAUSE
 *           -> Client.queue    holds the request between MULTI and EXEC
 *           -> Runner -------> command handler (in another package) -> Keyspace
 *                |  |
 *                |  +-> Journal          requests that reproduce the change
 *                +----> BlockedRequests  requests that wait for a key
 * </pre>
 *
 * <p>Each request runs to completion before the next one starts, so commands need no locks and
 * transactions need no private copy of the data. When a command blocks, the engine saves a copy of
 * its request. After another request has changed one of its keys, the blocked request runs again
 * from the start.
 *
 * <p>Each change is reported once, through {@link dev.trimaran.cache.core.command.Effects} or
 * {@link dev.trimaran.cache.core.keyspace.StoreListener}. {@link
 * dev.trimaran.cache.core.engine.CacheEngine} forwards it to {@code WATCH}, client tracking,
 * leases, keyspace events and blocked requests.
 *
 * <p>A change that depends on time, randomness or rounding is journaled as its effect. For example,
 * an expired key is journaled as {@code DEL}, and a relative TTL as an absolute expiry time.
 * Replaying the journal therefore produces the same state whenever it is done.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.engine;

import org.jspecify.annotations.NullMarked;
