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
 * <p>To read the code, start with the types in {@code model}, then {@link
 * dev.trimaran.raft.core.engine.RaftCore}, and then the packages {@code election} and {@code
 * replication}. See also {@code docs/internals/consensus.md}.
 *
 * <p>Comments cite two sources. "Section" and "figure" refer to the Raft paper: Ongaro and
 * Ousterhout, <cite>In Search of an Understandable Consensus Algorithm (Extended Version)</cite>.
 * "Dissertation" refers to Ongaro, <cite>Consensus: Bridging Theory and Practice</cite>.
 */
@NullMarked
package dev.trimaran.raft.core;

import org.jspecify.annotations.NullMarked;
