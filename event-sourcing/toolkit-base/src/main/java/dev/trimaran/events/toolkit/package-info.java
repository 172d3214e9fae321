/**
 * A toolkit for building event-sourced applications. The entry point is {@link
 * dev.trimaran.events.toolkit.EventStore}.
 *
 * <pre>
 *   command --> decider --> events --> event log --+--> projection --> read model (SQL tables)
 *      ^                                           |
 *      +--------------- process manager -----------+
 * </pre>
 *
 * <p>A decider turns commands into events, and the event log stores them. Projections apply the
 * events to read models that answer queries. Process managers react to events by sending further
 * commands.
 *
 * <p>The application's domain model does not depend on the toolkit. It consists of sealed
 * interfaces, records and pure functions, and needs no base class or annotation.
 *
 * <p>See {@code docs/internals/toolkit.md} for the design.
 */
@NullMarked
package dev.trimaran.events.toolkit;

import org.jspecify.annotations.NullMarked;
