/**
 * The ports: the interfaces through which a node uses its environment.
 *
 * <pre>
 *   node ──&gt; World: Clock, Randomness, Disk, Network, Loops
 *              ├── io:          system clock, files, TCP, threads
 *              └── simulation:  virtual time, faults drawn from a seed
 * </pre>
 *
 * <p>A node reaches the clock, the disk and the network only through these interfaces. The same
 * code therefore runs in production and in a deterministic simulation, as described in {@code
 * docs/internals/tests.md}.
 *
 * <p>Slow operations are asynchronous. The node submits an operation, and its completion arrives
 * later as another input.
 */
@NullMarked
package dev.trimaran.base.port;

import org.jspecify.annotations.NullMarked;
