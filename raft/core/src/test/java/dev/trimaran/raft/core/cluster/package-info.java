/** A cluster of bare Raft cores, with in-memory disks, network and state machines. */
@NullMarked
package dev.trimaran.raft.core.cluster;

import org.jspecify.annotations.NullMarked;
