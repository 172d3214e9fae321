/**
 * The requests that are in flight at a node: proposals, linearizable reads and direct requests to
 * peers. All of them reach the main event loop through a bounded inbox, and each has a timeout.
 */
@NullMarked
package dev.trimaran.raft.node.requests;

import org.jspecify.annotations.NullMarked;
