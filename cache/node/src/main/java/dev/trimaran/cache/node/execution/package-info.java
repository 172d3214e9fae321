/**
 * Runs the core's engine on the event loop, which also owns the sockets. No other thread accesses
 * the engine, so this package needs no locks.
 *
 * <pre>{@code
 * connections --request--> EngineLoop --> CacheEngine --changes--> PersistenceJournal
 * Inside      --request-->     |                                          |
 * Alarm ------time------->     |                                     Persistence
 *                              |                                          |
 * replies <--- sent now, or once durable: DurabilityQueue <----------- durable
 * }</pre>
 *
 * <p>The event loop works in <em>bursts</em>. It executes all requests from one socket read, writes
 * their changes to the append-only log, and then sends the replies. With {@code appendfsync
 * always}, the replies wait in the {@link dev.trimaran.cache.node.execution.DurabilityQueue} until
 * the changes are on disk, and the event loop serves other clients in the meantime.
 *
 * <p>{@code SAVE}, {@code SHUTDOWN} and {@code CONFIG SET appendonly} also wait for the disk, but
 * they block only the client that sent them. {@link dev.trimaran.cache.node.execution.Saves}
 * replies to that client later.
 *
 * <p>See {@code docs/internals/cache.md} for details.
 */
@NullMarked
package dev.trimaran.cache.node.execution;

import org.jspecify.annotations.NullMarked;
