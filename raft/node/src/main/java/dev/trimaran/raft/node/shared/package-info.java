/**
 * Lets several Raft groups on one node share a network and a disk. The idle heartbeats of all
 * groups to the same peer are sent together, and each group has its own directory.
 */
@NullMarked
package dev.trimaran.raft.node.shared;

import org.jspecify.annotations.NullMarked;
