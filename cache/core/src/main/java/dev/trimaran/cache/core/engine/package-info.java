/**
 * The engine: a single-threaded cache that takes a client's request and produces its reply. The
 * engine does no I/O. It is driven by the shell, the surrounding code that owns the sockets, clock
 * and files. The shell passes in requests, and calls {@code tick} at the time that {@code nextTick}
 * returns.
 *
 * <p>A request passes through the following classes, from top to bottom:
 *
 * <pre>
 *   Dispatcher      finds the command and checks the argument count
 *   CommandChecks   checks authentication, permissions, memory and subscribed mode
 *   PausedRequests  holds the request if CLIENT PAUSE is in effect
 *   Client          queues the request if a transaction (MULTI) is open
 *   Runner          calls the command's handler, which reads or changes the Keyspace
 *     |
 *     +-> Journal          records the change, if the command changed data
 *     +-> BlockedRequests  holds the request, if the command must wait for a key
 * </pre>
 *
 * <p>Each request runs to completion before the next one starts, so commands need no locks and
 * transactions need no private copy of the data. When a command blocks, the engine saves a copy of
 * the request. When another request later changes a key that the command is waiting for, the saved
 * request runs again from the start.
 *
 * <p>Each change to a key is reported once: commands report through {@link
 * dev.trimaran.cache.core.commands.spec.Effects}, and the store reports through {@link
 * dev.trimaran.cache.core.store.keyspace.StoreListener}. {@link
 * dev.trimaran.cache.core.engine.CacheEngine} forwards the report to the features that react to
 * changes: {@code WATCH}, client tracking, leases, keyspace events and blocking commands.
 *
 * <p>The journal is the sequence of requests that is sent to the append-only log and to replicas. A
 * change that depends on time, randomness or rounding is journaled as an equivalent deterministic
 * request. For example, the expiry of a key is journaled as {@code DEL}, and a relative TTL is
 * journaled as an absolute expiry time. Replaying the journal therefore produces the same state, no
 * matter when the replay happens.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.engine;

import org.jspecify.annotations.NullMarked;
