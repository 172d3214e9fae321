/**
 * A deterministic simulation of a cluster, running on one thread in virtual time.
 *
 * <pre>
 *   Simulation ── Scheduler (binary heap of events, virtual nanoseconds) ── Trace (running hash)
 *     └ SimulatedNode ── Incarnation ── World: clock, randomness, disk, network, loops
 *          └ the clock and the disk image survive a crash; the incarnation does not
 * </pre>
 *
 * <p>A node uses only the ports in {@link dev.trimaran.base.port.World}, so production code runs
 * here unchanged. Everything that takes time is an event, such as the arrival of a frame, the
 * completion of a write or the poll of an event loop. The scheduler runs one event at a time and
 * then advances the clock to the next event. Hours of cluster time therefore take seconds, and
 * tests never sleep.
 *
 * <p>All delays, losses and failures are derived from one seed. The same seed and the same code
 * produce the same run and the same trace hash, so every failure can be replayed and debugged.
 *
 * <p>A crash keeps the synced data on a disk and a random part of the unsynced data, as a power
 * failure does. {@link dev.trimaran.simulation.Swarm} chooses which kinds of faults a run uses. No
 * class in this package is thread-safe. See {@code docs/internals/tests.md}.
 */
@NullMarked
package dev.trimaran.simulation;

import org.jspecify.annotations.NullMarked;
