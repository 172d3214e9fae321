/**
 * The interfaces for weeks 1 to 4. You implement {@link dev.trimaran.learn.raft.Raft}, and a {@link
 * dev.trimaran.learn.raft.Node} provides your class with a disk, a network and timers. The messages
 * follow figure 2 of the Raft paper (Ongaro and Ousterhout, extended version).
 */
@NullMarked
package dev.trimaran.learn.raft;

import org.jspecify.annotations.NullMarked;
