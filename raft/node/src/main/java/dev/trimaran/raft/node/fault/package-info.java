/** Deliberate bugs with which the simulation proves that its checks work. Internal. */
@NullMarked
package dev.trimaran.raft.node.fault;

import org.jspecify.annotations.NullMarked;
