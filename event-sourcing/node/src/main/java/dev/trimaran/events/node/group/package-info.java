/**
 * Persistent subscriptions (consumer groups), which run on the leader. Their durable state is
 * stored in system streams and is therefore replicated through the log. {@code
 * $persistentSubscriptionConfig} holds the settings of all groups, and each group has one stream
 * for checkpoints and one for parked messages.
 *
 * <pre>
 *   reader thread --pages--> +--------+ --deliver--> consumers' calls
 *   calls --ack, nack------> | group  | --park, checkpoint--> writer
 *   writer --done----------> +--------+
 * </pre>
 *
 * Each group has a thread that feeds it inputs. A node that loses leadership stops all groups and
 * closes their consumers' calls. A deposed leader that has not noticed yet cannot do harm, because
 * each checkpoint write succeeds only if the previous checkpoint is still the latest.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.group;

import org.jspecify.annotations.NullMarked;
