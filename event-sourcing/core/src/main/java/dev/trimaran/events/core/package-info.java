/**
 * The pure core of the event store. It performs no I/O, starts no threads and reads no clock.
 *
 * <p>The log of a Raft group serves as the event log. The log is kept permanently, and each entry
 * contains a command, such as an append. A node evaluates a command when it applies the command's
 * entry. Because all nodes apply entries in log order, they all reach the same result.
 *
 * <pre>
 *   command ---> state ---> rejected: nothing is recorded
 *                  |
 *                  +------> events with the next positions of $all
 *                             |         and the next revisions of their streams
 *                             v
 *                           index ---> queries, subscriptions, consumer groups
 * </pre>
 *
 * An event's <em>position</em> is its sequence number in {@code $all}, the sequence of all events.
 * Its <em>revision</em> is its sequence number in its own stream.
 *
 * <p>Event payloads stay in the log. Memory holds only the data needed to evaluate commands: the
 * current state of each stream, the ids of recent events, and the positions of tagged events.
 *
 * <p>Package dependencies point in one direction: {@code model <- codec <- stream, filter, index,
 * subscription, group <- state}. See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core;

import org.jspecify.annotations.NullMarked;
