/**
 * Runs the event store inside an application's process. {@link
 * dev.trimaran.events.embedded.EmbeddedEvents} is a durable single-node store, and {@link
 * dev.trimaran.events.embedded.EmbeddedCluster} runs several nodes for the application's tests. The
 * application accesses both with the same client code that it would use for a remote cluster, but
 * over an in-process gRPC channel. A request takes the following path:
 *
 * <pre>
 *   EventLog (client) -> in-process gRPC -> EventLogService -> EventNode -> Raft -> files
 * </pre>
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.embedded;

import org.jspecify.annotations.NullMarked;
