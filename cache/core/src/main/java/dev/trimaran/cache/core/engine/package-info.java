/**
 * The engine: a single-threaded cache that takes a client's request and produces its reply. The
 * engine does no I/O. It is driven by the shell, the surrounding code that owns the sockets, clock
 * and files. The shell passes in requests, and calls {@code tick} at the time that {@code nextTick}
 * returns.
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
 * the request. After another request has changed one of the keys that the blocked request is
 * waiting for, the blocked request runs again from the start.
 *
 * <p>Each change is reported once, through {@link dev.trimaran.cache.core.command.Effects} or
 * {@link dev.trimaran.cache.core.keyspace.StoreListener}. {@link
 * dev.trimaran.cache.core.engine.CacheEngine} forwards the report to {@code WATCH}, client
 * tracking, leases, keyspace events and blocked requests.
 *
 * <p>The journal is the sequence of requests that is sent to the append-only log and to replicas. A
 * change that depends on time, randomness or rounding is journaled as an equivalent deterministic
 * request. For example, an expired key is journaled as {@code DEL}, and a relative TTL is journaled
 * as an absolute expiry time. Replaying the journal therefore produces the same state, no matter
 * when the replay happens.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.engine;

import org.jspecify.annotations.NullMarked;
