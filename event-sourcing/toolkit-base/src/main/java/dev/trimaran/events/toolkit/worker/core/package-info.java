/**
 * The decisions that projections, process managers and event handlers share. This package is not
 * public API. It does no I/O and reads no clock: it asks for <em>tasks</em>, and each task's result
 * is another input.
 *
 * <pre>
 *   WorkerCore --- Standby      when to claim the lease
 *       |
 *    Tenure                     the state of one period as the lease holder
 *       +--- Cursor             reads new events, and delivers them as a
 *       |      CallCursor           one call for each input, or a
 *       |      TransactionCursor    one transaction for each batch of a partition
 *       +--- Window             the running and queued inputs of a CallCursor, by key
 *       +--- OpenCalls          limits the calls, and keeps their steps unsettled
 *       +--- Retrier            delivers the Backlogs of the keys that have failed
 *       +--- Timers             pending deadlines
 *       +--- Holds              keeps deadlines behind unreadable events
 * </pre>
 *
 * <p>A <em>key</em> is the unit of order and of failure: a stream, or a process. A key whose input
 * has failed is <em>stuck</em>, and its waiting inputs are its <em>backlog</em>. The lease, each
 * cursor and each running key have a {@code Lane}, which runs one task at a time. A slow call
 * therefore never delays a renewal.
 *
 * <p><b>Invariant:</b> every followed event before a checkpoint's position has been handled or
 * skipped, is in its key's backlog, is waiting behind a held deadline, or has a type that the
 * checkpoint lists as missed.
 *
 * <p>Times that end in {@code Ms} are from a monotonic clock. Times that end in {@code Us} are
 * microseconds since 1970. See {@code docs/internals/toolkit.md} for the rules and their reasons.
 */
@NullMarked
package dev.trimaran.events.toolkit.worker.core;

import org.jspecify.annotations.NullMarked;
