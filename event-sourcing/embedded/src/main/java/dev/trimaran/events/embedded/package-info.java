/**
 * Runs the event store inside an application's process. {@link
 * dev.trimaran.events.embedded.EmbeddedEvents} is a durable single-node store, and {@link
 * dev.trimaran.events.embedded.EmbeddedCluster} runs several nodes for the application's tests.
 * Both are accessed through the same client code that connects to a remote cluster, but over an
 * in-process gRPC channel.
 *
 * <pre>
 *   EventLog -> in-process gRPC -> EventLogService -> EventNode -> Raft -> files
 * </pre>
 *
 * See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.embedded;

import org.jspecify.annotations.NullMarked;
