/** Logging that identifies the node and the Raft group in each message. */
@NullMarked
package dev.trimaran.raft.node.logging;

import org.jspecify.annotations.NullMarked;
