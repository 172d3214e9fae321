/**
 * The value types of the consensus API: log entries, messages, inputs, effects and the observable
 * state of a node.
 */
@NullMarked
package dev.trimaran.raft.core.model;

import org.jspecify.annotations.NullMarked;
