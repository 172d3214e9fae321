/**
 * Trimaran's own gRPC service for the event store, available on every node. It supports appends
 * with conditions on types and tags, reading the events that match a query, and waiting for new
 * events.
 */
@NullMarked
package dev.trimaran.events.node.log;

import org.jspecify.annotations.NullMarked;
