/**
 * Projections, which keep read models (database tables) up to date with the event log. The
 * application defines how each event changes the tables ({@link
 * dev.trimaran.events.toolkit.projection.Projection}), and {@link
 * dev.trimaran.events.toolkit.projection.Projector} applies each event exactly once.
 *
 * <pre>{@code
 * log -> partition 0 -> one transaction: checkpoint, rows, effects -> balances_g1 <- view balances
 *     -> partition 1 -> ...                                                             |
 *     -> rebuild, without effects ---------------------------------> balances_g2 <- - - + swap
 * }</pre>
 *
 * <p>The streams are divided into <em>partitions</em>, each with its own worker and checkpoint. The
 * worker commits three things in one transaction: the row changes for a batch of events, any
 * <em>effects</em> (side effects that are stored for later delivery), and the checkpoint. After a
 * crash, the worker therefore resumes directly after the last committed event.
 *
 * <p><b>Invariant:</b> every transaction that writes to a read model also updates a checkpoint that
 * carries the owner's epoch. The <em>owner</em> is the one application process that runs the
 * projection. The epoch is a fencing token, which every new owner increments. If the previous owner
 * resumes after a pause, it finds no checkpoint with its own epoch, and its transaction is rolled
 * back.
 *
 * <p>If an event fails repeatedly, its stream is quarantined (suspended) and all other streams
 * continue. A rebuild fills a new set of tables, called a <em>generation</em>, and then switches
 * readers over to those tables.
 *
 * <p>The classes, from the lowest layer up: {@code Database} and {@code Dialect} hide the
 * differences between the three supported databases. {@code ProjectionRegistry} stores owners and
 * checkpoints. {@code PartitionWorker} applies the events of one partition. {@code AsyncRun},
 * {@code InlineRun}, {@code LiveRun} and {@code Rebuild} implement the ways to run a projection.
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.projection;

import org.jspecify.annotations.NullMarked;
