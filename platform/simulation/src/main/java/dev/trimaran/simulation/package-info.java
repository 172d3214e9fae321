/**
 * A deterministic simulation of a cluster, running on one thread in virtual time. The main objects
 * are nested as follows:
 *
 * <pre>
 *   Simulation
 *     ├ Scheduler       the queue of events, ordered by virtual time
 *     ├ Trace           a running hash of all events
 *     ├ FaultSchedule   the injected faults, which shrinking can remove
 *     └ SimulatedNode   one machine; its clock and disk content survive a crash
 *         └ Incarnation   one process, from its start to its crash
 *             └ World       clock, randomness, disk, network, event loops
 * </pre>
 *
 * <p>A node accesses its environment only through the interfaces in {@link
 * dev.trimaran.base.port.World}, so production code runs here unchanged. Everything that takes time
 * is an event, such as the arrival of a network message, the completion of a write or the poll of
 * an event loop. The scheduler runs one event at a time and then advances the clock directly to the
 * next event. Simulating several hours therefore takes only seconds, and tests never sleep.
 *
 * <p>All delays, losses and failures are derived from one seed. The same seed and the same code
 * produce the same run and the same trace hash, so every failure can be replayed and debugged.
 * {@link dev.trimaran.simulation.SeedRunner} reduces the faults of a failed run to a minimal list.
 *
 * <p>A simulated crash behaves like a power failure: the disk keeps all synced data and a random
 * part of the unsynced data. {@link dev.trimaran.simulation.Swarm} chooses which kinds of faults a
 * run uses. No class in this package is thread-safe. See {@code docs/internals/tests.md}.
 */
@NullMarked
package dev.trimaran.simulation;

import org.jspecify.annotations.NullMarked;
