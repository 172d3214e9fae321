/**
 * The pure core of the event store, which is the database beneath event sourcing: it decides which
 * appends are recorded. It performs no I/O, starts no threads and reads no clock.
 *
 * <p><b>For event sourcing in an application</b>, start in the module {@code
 * event-sourcing/toolkit-base}. Its {@code decider.Decider} turns a command into events, and {@code
 * decider.CommandHandler} loads a stream, decides, and appends with an expected revision. The
 * package {@code projection} builds read models. See {@code docs/events/toolkit.md}.
 *
 * <p>The log of a Raft group serves as the event log. The log is kept permanently, and each entry
 * contains a command, such as an append. A node evaluates a command in {@link
 * dev.trimaran.events.core.state.EventState} when it applies the command's entry. Because all nodes
 * apply entries in log order, they all reach the same result.
 *
 * <p>Each recorded event receives two numbers. Its <em>position</em> is its sequence number in
 * {@code $all}, the sequence of all events. Its <em>revision</em> is its sequence number in its own
 * stream.
 *
 * <pre>
 *   command ---> is it a retry?                      --yes--> the original result   (append)
 *                  | no
 *                  v
 *                is the expected revision current,   --no---> nothing is recorded   (append,
 *                and does the condition hold?                                        condition)
 *                  | yes
 *                  v
 *                each event receives a position and a revision                      (state)
 *                  |
 *                  v
 *                queries, subscriptions and consumer groups find the events         (index)
 * </pre>
 *
 * <p>Event payloads stay in the log. The state of each stream ({@code stream}) and the last use of
 * each tag ({@code condition}) are rows of a table on disk ({@code table}). Memory holds only the
 * recently changed rows and the IDs of recent events. {@code filter}, {@code subscription} and
 * {@code group} decide which events a reader receives, and {@code codec} encodes the commands of
 * {@code model}. The module {@code event-sourcing/node} runs this core. See {@code
 * docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core;

import org.jspecify.annotations.NullMarked;
