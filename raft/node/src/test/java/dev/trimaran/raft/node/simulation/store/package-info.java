/** A small key-value state machine that reports its actions to an observer. */
@NullMarked
package dev.trimaran.raft.node.simulation.store;

import org.jspecify.annotations.NullMarked;
