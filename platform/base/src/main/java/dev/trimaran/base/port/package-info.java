/**
 * The interfaces through which a node accesses its environment. They are called ports, as in the
 * ports-and-adapters architecture. {@link dev.trimaran.base.port.World} bundles them, and two
 * modules implement them:
 *
 * <pre>
 *   node ──uses──&gt; World: Clock, Randomness, Disk, Network, Loops
 *                    ├── in production (module io): system clock, files, TCP, threads
 *                    └── in tests (module simulation): virtual time, seeded random faults
 * </pre>
 *
 * <p>A node accesses the clock, the disk and the network only through these interfaces. The same
 * code therefore runs in production and in a deterministic simulation, as described in {@code
 * docs/internals/tests.md}.
 *
 * <p>Slow operations are asynchronous. The node submits an operation and receives the result later
 * through a callback.
 */
@NullMarked
package dev.trimaran.base.port;

import org.jspecify.annotations.NullMarked;
