/**
 * The member file, which stores the random storage ID of this node's data directory and the IDs of
 * its peers' directories. Nodes use these IDs to detect that a peer has lost its data.
 */
@NullMarked
package dev.trimaran.raft.node.member;

import org.jspecify.annotations.NullMarked;
