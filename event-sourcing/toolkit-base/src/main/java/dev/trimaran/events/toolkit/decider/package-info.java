/**
 * Command handling: turns a command and the past events into new events.
 *
 * <p>The application writes a {@link dev.trimaran.events.toolkit.decider.Decider}, which consists
 * of three pure functions and can be tested without a store. The events that a decision depends on
 * are called its <em>scope</em>. A scope is either one stream, or all events that match a {@link
 * dev.trimaran.events.toolkit.decider.Query} (a dynamic consistency boundary). {@link
 * dev.trimaran.events.toolkit.decider.CommandHandler} does the I/O:
 *
 * <pre>
 *   command --> read the scope's events --> compute the state --> decide --> append
 *                        ^                                                     |
 *                        +-- conflict: another event was written to the scope -+
 * </pre>
 *
 * <p>If another writer has added an event to the scope, the append is rejected, and the handler
 * reads that event and decides again. This is optimistic concurrency control: no decision is
 * committed on stale state, and no lock is held while deciding.
 *
 * <p>A command that has an id can safely be resent after a lost response. The ids of its events are
 * derived from the command id, so the handler recognizes them and does not run the command twice.
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.decider;

import org.jspecify.annotations.NullMarked;
