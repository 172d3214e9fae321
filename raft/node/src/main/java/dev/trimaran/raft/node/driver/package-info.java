/**
 * Assembles a node and runs its main event loop, which passes inputs to the consensus core and
 * hands the resulting effects to the log, the network and the state machine.
 */
@NullMarked
package dev.trimaran.raft.node.driver;

import org.jspecify.annotations.NullMarked;
