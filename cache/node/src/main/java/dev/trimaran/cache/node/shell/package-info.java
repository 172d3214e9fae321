/**
 * Runs the {@code CacheEngine}, which holds the data and executes commands, on the event loop. The
 * event loop also owns the sockets. In an embedded cache, the application's threads also execute
 * commands, through {@link dev.trimaran.cache.node.shell.DirectCommands}. The {@link
 * dev.trimaran.cache.node.execution.StoreLock} lets one thread do so at a time.
 *
 * <p>{@code EngineLoop} receives requests from network connections and in-process clients. A
 * request that changes data takes this path:
 *
 * <pre>{@code
 * request --> EngineLoop --> CacheEngine --> reply --> client
 *                                |
 *                                +--> changes --> PersistenceJournal --> append-only log
 * }</pre>
 *
 * <p>The event loop works in <em>bursts</em>. In one burst, it executes all requests from one
 * socket read, writes their changes to the append-only log, and then sends the replies. With {@code
 * appendfsync always}, the replies wait in the {@link
 * dev.trimaran.cache.node.shell.DurabilityQueue} until the changes are on disk. The event loop
 * serves other clients while those replies wait.
 *
 * <p>{@code SAVE}, {@code SHUTDOWN} and {@code CONFIG SET appendonly} also wait for the disk, but
 * each blocks only the client that sent it. {@link dev.trimaran.cache.node.shell.Saves} replies to
 * that client when the disk operation has finished.
 *
 * <p>The shell reaches the outside world only through ports: Netty's {@code EventLoop}, {@code
 * Clock}, {@code Disk}, {@link dev.trimaran.cache.node.shell.BusPort} and {@code TableGroup}. The
 * cluster simulation therefore runs this same code, in virtual time. {@link
 * dev.trimaran.cache.node.shell.Role} holds the differences between a standalone node and a cluster
 * member.
 *
 * <p>See {@code docs/internals/cache.md} for details.
 */
@NullMarked
package dev.trimaran.cache.node.shell;

import org.jspecify.annotations.NullMarked;
