/**
 * Recognizes a member that has lost its data. Each data directory has a random storage ID, and the
 * member file stores this node's storage ID and the storage IDs of its peers. If a peer appears
 * with a different storage ID, that peer has lost its data.
 */
@NullMarked
package dev.trimaran.raft.node.storageid;

import org.jspecify.annotations.NullMarked;
