/**
 * Persistent subscriptions (consumer groups), which run on the leader. Their durable state is
 * stored in system streams and is therefore replicated through the log. {@code
 * $persistentSubscriptionConfig} holds the settings of all groups. Each group also has one stream
 * for its checkpoints, which record how far it has progressed, and one for its parked (dead-letter)
 * messages.
 *
 * <p>Each group has a state machine, which runs on its own thread and exchanges the following data:
 *
 * <pre>
 *   source stream --events----------------> +---------+ --events----------> consumers
 *   consumers ------acknowledgments-------> |  state  | --checkpoints-----> log writer
 *   log writer -----results of writes-----> | machine | --parked messages-> log writer
 *                                           +---------+
 * </pre>
 *
 * <p>A node that loses leadership stops all groups and disconnects their consumers. A deposed
 * leader may keep running its groups until it notices the change. However, it cannot overwrite the
 * new leader's checkpoints: a checkpoint write fails if another node has written a checkpoint in
 * the meantime.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.group;

import org.jspecify.annotations.NullMarked;
