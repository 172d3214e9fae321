/**
 * The pure core of consumer groups (KurrentDB's persistent subscriptions), in which competing
 * consumers share the events of a stream.
 *
 * <pre>{@code
 * reader -> fresh ---+--> delivered --ack--> settled --> checkpoint
 *                    |        | nack, timeout, disconnect
 *           retries <---------+
 *                             | retry limit reached, or nack with PARK
 *                             +--> parked --replay--> retries
 * }</pre>
 *
 * A group holds each message in memory from the time the message is read until it is
 * <em>settled</em>: acknowledged, skipped, or durably parked (moved to a dead-letter stream). A
 * message's <em>place</em> is its revision in the source stream, or its position if the source is
 * {@code $all}.
 *
 * <p>The checkpoint is the place just before the first unsettled message, so no message is lost
 * when the group resumes on another node. A resumed group delivers every message after the
 * checkpoint, including those that had already been settled.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.core.group;

import org.jspecify.annotations.NullMarked;
