/** The example of docs/raft/library.md: a state machine, a node, and its test under faults. */
@NullMarked
package dev.trimaran.raft.node.example;

import org.jspecify.annotations.NullMarked;
