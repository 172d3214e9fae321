/**
 * The pure core of the event store. It performs no I/O, starts no threads and reads no clock.
 *
 * <p>The log of a Raft group serves as the event log. The log is kept permanently, and each entry
 * contains a command, such as an append. A node evaluates a command when it applies the command's
 * entry. Because all nodes apply entries in log order, they all reach the same result.
 *
 * <p>Each recorded event receives two numbers. Its <em>position</em> is its sequence number in
 * {@code $all}, the sequence of all events. Its <em>revision</em> is its sequence number in its own
 * stream.
 *
 * <pre>
 *   command ---> is it valid for the current state? --no--> nothing is recorded
 *                  | yes
 *                  v
 *   each event receives a position and a revision
 *                  |
 *                  v
 *   the index makes the events available to queries, subscriptions and consumer groups
 * </pre>
 *
 * <p>Event payloads stay in the log. Memory holds only the data needed to evaluate commands: the
 * current state of each stream, the ids of recent events, and the positions of tagged events.
 *
 * <p>Package dependencies point in one direction. {@code state} depends on {@code stream}, {@code
 * filter}, {@code index}, {@code subscription} and {@code group}. Those packages depend on {@code
 * codec}, which depends on {@code model}. See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core;

import org.jspecify.annotations.NullMarked;
