/**
 * Bugs that real Raft systems have shipped, one per class. Each test replays the events that
 * exposed the bug against the real node, and checks all invariants.
 */
@NullMarked
package dev.trimaran.raft.node.simulation.scenario;

import org.jspecify.annotations.NullMarked;
