/**
 * The replicated state machine of the event store. {@link
 * dev.trimaran.events.core.state.EventState} applies commands and produces their results and
 * recorded events.
 *
 * <p>No node, not even the leader, evaluates a command before the command is committed. The check
 * of an expected revision and the write therefore happen in one step, and no other append can come
 * between them. An append passes through three checks, and the first check that stops the append
 * determines the result:
 *
 * <pre>
 *   append --> recorded before? --> streams as expected? --> condition holds? --> record
 *                   | yes                 | no                    | no
 *                   v                     v                       v
 *             original result          Refused             ConditionFailed
 * </pre>
 *
 * <ol>
 *   <li>A client retries an append when the response is lost. {@code Deduplication} recognizes the
 *       retry by the event ids.
 *   <li>An append specifies the expected state of each of its streams. {@code StreamHeads} holds
 *       the actual state of every stream.
 *   <li>An append condition (a dynamic consistency boundary) requires that no event with certain
 *       types and tags exists after a position. {@code TaggedEvents} indexes the positions of
 *       events by type and tag.
 * </ol>
 *
 * <b>Invariant:</b> the state is a function of the log. The same commands in the same order produce
 * the same results, positions and revisions on every node and after every restart. A checkpoint
 * must therefore contain everything that results depend on, and changing an evaluation rule
 * requires a new {@code CommandVersion}.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core.state;

import org.jspecify.annotations.NullMarked;
