/**
 * The replicated state machine of the event store. {@link
 * dev.trimaran.events.core.state.EventState} applies commands and produces their results and
 * recorded events.
 *
 * <p>No node, not even the leader, evaluates a command before the command is committed. The check
 * of an expected revision and the write therefore happen in one step, and no other append can come
 * between them. An append must pass three checks, in this order:
 *
 * <ol>
 *   <li>Is the append new? A client retries an append when the response is lost. {@code
 *       Deduplication} recognizes a retry by its event ids.
 *   <li>Is each stream in the state that the append expects? Each stream has its actual state in a
 *       {@code StreamRow}.
 *   <li>Does the append's condition hold? A condition (a dynamic consistency boundary) requires
 *       that no event with certain types and tags exists after a given position. {@code
 *       TaggedEvents} finds the positions of events by type and tag.
 * </ol>
 *
 * <p>The first check that fails determines the result:
 *
 * <pre>
 *   append --> new? --yes--> streams as expected? --yes--> condition holds? --yes--> Written
 *               | no               | no                          | no
 *               v                  v                             v
 *        original result        Refused                   ConditionFailed
 * </pre>
 *
 * <p><b>Invariant:</b> the state is a function of the log. The same commands in the same order
 * produce the same results, positions and revisions on every node and after every restart. A
 * checkpoint (a snapshot of the state) must therefore contain everything that results depend on,
 * and changing an evaluation rule requires a new {@code CommandVersion}.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core.state;

import org.jspecify.annotations.NullMarked;
