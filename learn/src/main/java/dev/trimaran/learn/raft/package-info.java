/**
 * What weeks 1 to 4 work with. You implement {@link dev.trimaran.learn.raft.Raft}; a {@link
 * dev.trimaran.learn.raft.Node} gives it a disk, a network and timers. The messages are those of
 * figure 2 in the Raft paper (Ongaro and Ousterhout, extended version).
 */
@NullMarked
package dev.trimaran.learn.raft;

import org.jspecify.annotations.NullMarked;
