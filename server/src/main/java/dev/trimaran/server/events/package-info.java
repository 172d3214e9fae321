/**
 * Runs the event store within a server process. Its components start in this order: event node with
 * its Raft group, gRPC services, client ports.
 */
@NullMarked
package dev.trimaran.server.events;

import org.jspecify.annotations.NullMarked;
