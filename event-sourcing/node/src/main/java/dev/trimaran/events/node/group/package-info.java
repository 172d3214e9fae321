/**
 * Persistent subscriptions (consumer groups), which run on the leader. Their durable state is
 * stored in system streams and is therefore replicated through the log. {@code
 * $persistentSubscriptionConfig} holds the settings of all groups. Each group also has one stream
 * for its checkpoints and one for its parked (dead-letter) messages.
 *
 * <pre>
 *   reader thread --pages--> +--------+ --deliver--> consumers' calls
 *   calls --ack, nack------> | group  | --park, checkpoint--> writer
 *   writer --done----------> +--------+
 * </pre>
 *
 * Each group has a thread that passes inputs to the group's state machine. A node that loses
 * leadership stops all groups and closes their consumers' calls. A deposed leader may keep running
 * its groups until it notices the change. It cannot overwrite the new leader's checkpoints, because
 * a checkpoint write succeeds only if the last checkpoint known to the writer is still the latest.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.group;

import org.jspecify.annotations.NullMarked;
