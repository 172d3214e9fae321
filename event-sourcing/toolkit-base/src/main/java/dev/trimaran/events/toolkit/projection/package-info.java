/**
 * Projections, which keep read models (database tables) up to date with the event log. The
 * application defines how each event changes the tables ({@link
 * dev.trimaran.events.toolkit.projection.Projection}), and {@link
 * dev.trimaran.events.toolkit.projection.Projector} applies each event exactly once.
 *
 * <p>The streams are divided into <em>partitions</em>, each with its own worker and checkpoint. The
 * worker commits three things in one transaction: the row changes for a batch of events, any
 * <em>effects</em> (side effects that are stored for later delivery), and the checkpoint. After a
 * crash, the worker therefore resumes directly after the last committed event.
 *
 * <p>The application queries each table through a view. A rebuild fills a new set of tables, called
 * a <em>generation</em>, and then points the views at the new tables. The diagram shows a read
 * model named {@code balances} while its second generation is being built:
 *
 * <pre>{@code
 * event log --+--> partition workers --> table balances_g1 <-- view balances <-- queries
 *             |
 *             +--> rebuild ------------> table balances_g2
 * }</pre>
 *
 * <p>Only one application process, the <em>owner</em>, runs a projection at a time. Every new owner
 * increments a counter called the <em>epoch</em>, which serves as a fencing token.
 *
 * <p><b>Invariant:</b> every transaction that writes to a read model also updates a checkpoint that
 * carries the owner's epoch. If a previous owner resumes after a pause, it finds no checkpoint with
 * its own epoch, and its transaction is rolled back.
 *
 * <p>If an event fails repeatedly, the projection stops at it, because later events of any stream
 * may depend on its rows. Only if the streams are independent is the event's stream
 * <em>quarantined</em> (suspended) while the others continue.
 *
 * <p>The implementation has six jobs. Start with {@code ReadModelWriter}, which commits one batch.
 *
 * <ul>
 *   <li><b>Running.</b> {@code OwnedProjection} and {@code LiveProjection} connect a projection to
 *       the shared worker, and {@code ProjectionSession} is one period of ownership.
 *   <li><b>Writing.</b> {@code ReadModelWriter} applies the events of one partition, {@code
 *       CheckpointUpdate} fences its transaction, and {@code WriteGate} decides how many partitions
 *       write at once. {@code Outbox} stores the effects.
 *   <li><b>Failed events.</b> {@code Quarantine} stores the suspended streams, and {@code
 *       QuarantineRetry} resumes them.
 *   <li><b>Rebuilding.</b> {@code Rebuild} fills a new generation through {@code CatchUp}. {@code
 *       TableGenerations} creates its tables and switches the views.
 *   <li><b>Databases.</b> {@code ProjectionRegistry} stores owners and checkpoints. {@code
 *       Database} and {@code Dialect} hide the differences between SQLite, H2 and PostgreSQL. The
 *       classes named {@code Postgres...} carry grants, policies and dependent views over to a new
 *       generation.
 *   <li><b>SQL files.</b> {@code SqlProjection} parses a projection that is written in SQL, and
 *       {@code SqlHandlers} runs its statements.
 * </ul>
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.projection;

import org.jspecify.annotations.NullMarked;
