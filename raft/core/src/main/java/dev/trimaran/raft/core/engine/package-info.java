/**
 * The production implementation of Raft. The core performs no I/O. It processes one input at a time
 * and returns a list of effects, which are actions for the caller to perform. Processing has two
 * phases:
 *
 * <pre>
 *   1. Dispatch passes the Input to a handler (Votes, AppendHandler, Replication, ...).
 *      The handler updates CoreState: term, vote, role, log and membership.
 *
 *   2. RaftCore.flush emits the effects: requests to followers, at most one
 *      disk write, and the newly committed entries.
 * </pre>
 *
 * <p>The {@code flush} method compares the state with what has already been sent and written, and
 * emits effects only for the difference. As a result, ten proposals in one input produce one disk
 * write and one request per follower. No handler needs to know what other handlers did to the log.
 *
 * <p>A message that a node sends to itself is handled within the same step, so a candidate counts
 * its own vote with the same code as any other vote. A message that depends on a disk write is held
 * back until the caller reports that the write is durable.
 *
 * <p>The core checks its invariants after every input. A violation stops the node before the error
 * can spread to other nodes. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.engine;

import org.jspecify.annotations.NullMarked;
