/**
 * The pure core of consumer groups (KurrentDB's persistent subscriptions), in which competing
 * consumers share the events of a stream.
 *
 * <p>A group turns each event that it reads into a <em>message</em>. It holds the message in memory
 * until the message is <em>settled</em>: acknowledged, skipped, or parked. To <em>park</em> a
 * message is to move it to a dead-letter stream, from which an operator can replay it.
 *
 * <pre>{@code
 * state of a message   what happens                                  next state
 * read                 a consumer has buffer space                   delivered
 * delivered            the consumer acknowledges or skips it         settled
 * delivered            retry request, timeout or disconnect          waiting for a retry
 * delivered            park request, or the retry limit is reached   parked
 * waiting for a retry  a consumer has buffer space                   delivered
 * parked               an operator replays it                        waiting for a retry
 * }</pre>
 *
 * <p>The group periodically saves a <em>checkpoint</em>, which marks the point in the source stream
 * just before the first unsettled message. No message is therefore lost when the group resumes on
 * another node. A resumed group delivers every message after the checkpoint, including messages
 * that had already been settled.
 *
 * <p>In this package, a <em>place</em> is a revision in the source stream, or a position if the
 * source is {@code $all}. See also {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core.group;

import org.jspecify.annotations.NullMarked;
