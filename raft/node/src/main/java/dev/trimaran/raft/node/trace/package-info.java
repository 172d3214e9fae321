/**
 * Tracing for Raft nodes. {@link dev.trimaran.raft.node.trace.Trace} writes a node's state changes
 * and messages as lines of JSON, and {@link dev.trimaran.raft.node.trace.FlightRecorder} keeps the
 * most recent lines in memory. The web dashboard can display such a trace, whether it comes from a
 * running node, a simulation or an exercise of the project's Raft course. The fields are listed in
 * the module's {@code FORMATS.md}.
 */
@NullMarked
package dev.trimaran.raft.node.trace;

import org.jspecify.annotations.NullMarked;
