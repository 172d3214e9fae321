/**
 * The core of the Raft consensus algorithm, implemented as a deterministic function from an input
 * to a list of effects.
 *
 * <p>The core performs no I/O and uses no threads, clocks, locks or loggers. Its only source of
 * randomness is supplied by the caller. The core returns <em>effects</em>, which describe work to
 * be done, such as a disk write or a message to send. The calling code, known as the
 * <em>driver</em>, executes the effects and reports their completion as new inputs:
 *
 * <pre>
 *   ticks, messages, proposals ──► Input ──► RaftCore.step ──► Effects ──► driver
 *                                    ▲                                       │ persist, send, apply
 *                                    └───────────── completions ◄────────────┘
 * </pre>
 *
 * <p>The same inputs always produce the same effects, so any failure found in a simulation can be
 * replayed.
 *
 * <p>Three files hold the rules of the paper's figure 2. Read them in this order:
 *
 * <ol>
 *   <li>{@link dev.trimaran.raft.core.election.Votes}: who may become the leader
 *   <li>{@link dev.trimaran.raft.core.replication.AppendHandler}: how a follower copies the
 *       leader's log
 *   <li>{@link dev.trimaran.raft.core.replication.CommitRule}: when an entry is committed
 * </ol>
 *
 * <p>{@link dev.trimaran.raft.core.engine.RaftCore} passes each input to its rule. You can skip the
 * package {@code planted}, and each line that tests for its {@code BuggyState}. See also {@code
 * docs/internals/consensus.md}.
 *
 * <p>Comments cite two sources. "Section" and "figure" refer to the Raft paper: Ongaro and
 * Ousterhout, <cite>In Search of an Understandable Consensus Algorithm (Extended Version)</cite>.
 * "Dissertation" refers to Ongaro, <cite>Consensus: Bridging Theory and Practice</cite>.
 */
@NullMarked
package dev.trimaran.raft.core;

import org.jspecify.annotations.NullMarked;
