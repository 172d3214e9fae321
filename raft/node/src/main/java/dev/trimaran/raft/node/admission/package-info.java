/**
 * Decides whether a node may participate in its group. Raft assumes that a node never forgets a
 * vote or an acknowledgment, so a node that has lost data must not count in any quorum until it has
 * caught up.
 */
@NullMarked
package dev.trimaran.raft.node.admission;

import org.jspecify.annotations.NullMarked;
