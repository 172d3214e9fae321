/** Log lines that name their node and Raft group. */
@NullMarked
package dev.trimaran.raft.node.logging;

import org.jspecify.annotations.NullMarked;
