/**
 * Lets several Raft groups on one node share a network and a disk. When several idle groups send
 * heartbeats to the same peer, those heartbeats are combined into one frame. Each group has its own
 * directory on the disk.
 */
@NullMarked
package dev.trimaran.raft.node.shared;

import org.jspecify.annotations.NullMarked;
