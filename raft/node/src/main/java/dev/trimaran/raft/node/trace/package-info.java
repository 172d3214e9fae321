/**
 * Tracing for Raft nodes. {@link dev.trimaran.raft.node.trace.Trace} writes a node's state changes
 * and messages as lines of JSON, and {@link dev.trimaran.raft.node.trace.FlightRecorder} keeps the
 * most recent lines in memory. Live nodes, simulations and the exercises of the Raft course all
 * write the same format, which the dashboard displays. The fields are listed in {@code
 * docs/reference/formats.md}.
 */
@NullMarked
package dev.trimaran.raft.node.trace;

import org.jspecify.annotations.NullMarked;
