/**
 * A toolkit for event-sourced applications, which store what has happened instead of the current
 * state. The entry point is {@link dev.trimaran.events.toolkit.EventStore}.
 *
 * <pre>
 *   command --> decider --> events --> event log --+--> projection --> read model (SQL tables)
 *      ^                                           |
 *      +--------------- process manager -----------+
 * </pre>
 *
 * <p>Read the code in this order:
 *
 * <ol>
 *   <li>A {@link dev.trimaran.events.toolkit.decider.Decider} holds the business rules as two pure
 *       functions. {@code evolve} applies an event to a state, and {@code decide} turns a command
 *       and a state into new events. The domain model needs no base class or annotation.
 *   <li>The private method {@code decide} of {@link
 *       dev.trimaran.events.toolkit.decider.CommandHandler} is the whole cycle. It reads the
 *       events, folds them into the state, calls the decider, and appends the new events on the
 *       condition that no other writer has appended since the read. After a conflict, it reads the
 *       missing events and decides again. This is optimistic concurrency control.
 *   <li>The {@link dev.trimaran.events.toolkit.log.EventLog} stores the events in one order, and
 *       checks that condition atomically. {@link dev.trimaran.events.toolkit.memory.MemoryEventLog}
 *       is the simplest implementation. The others use PostgreSQL and Trimaran's event store.
 * </ol>
 *
 * <p>Everything else follows the log. A {@link dev.trimaran.events.toolkit.projection.Projection}
 * applies the events to tables that answer queries, and can rebuild those tables at any time. A
 * {@linkplain dev.trimaran.events.toolkit.process.ProcessDefinition process manager} reacts to
 * events and deadlines by sending further commands. An {@linkplain
 * dev.trimaran.events.toolkit.process.HandlerBuilder event handler} runs a side effect, such as
 * sending an email. Each of the three stores a checkpoint, and continues from there after a crash.
 *
 * <p>See {@code docs/events/toolkit.md} for the manual, and {@code docs/internals/toolkit.md} for
 * the design.
 */
@NullMarked
package dev.trimaran.events.toolkit;

import org.jspecify.annotations.NullMarked;
