/**
 * The production implementation of Raft. Each input is processed in one step, which has two phases.
 *
 * <pre>
 *   Input ──► Dispatch ──► handlers: Votes, AppendHandler, Replication, LeaderReads, ...
 *                             │ change CoreState: term, vote, role, log, membership
 *                             ▼
 *             flush ───────► requests to followers, one write, committed entries ──► List of Effect
 * </pre>
 *
 * <p>First, a handler updates the state. Then {@code flush} compares the state with what has
 * already been sent and written, and emits effects (actions for the caller to perform) for whatever
 * is still outstanding. Ten proposals in one input therefore produce one disk write and one request
 * per follower, and no handler needs to know what other handlers did to the log.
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
