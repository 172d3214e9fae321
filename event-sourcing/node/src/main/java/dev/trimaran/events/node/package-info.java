/**
 * The replicated event store on one node. The log of a Raft group is kept permanently and serves as
 * the event log. {@link dev.trimaran.events.node.EventNode} assembles the components:
 *
 * <pre>{@code
 * clients --> access --> api, log
 *                          |   |
 *      appends: write <----+   +----> read: pages, subscriptions
 *                 |                    |  ^
 *                 v                    |  | finds events
 *               Raft log --> machine --|--> storage (index)
 *                 |                    |
 *                 +---- events <-------+
 * }</pre>
 *
 * Each append becomes one command, which the receiving node forwards to the leader. Every node
 * applies committed commands in log order: {@code machine} evaluates them against the state from
 * {@code events.core} and passes the recorded events to the index. The receiving node responds to
 * an append only after it has applied the command, so the client can read its own writes on that
 * node.
 *
 * <p>Readers locate events through the index and read them from the log. The index and the
 * checkpoints are derived from the log, so a node that loses them rebuilds them by replaying the
 * log.
 *
 * <p>In the background, {@code scavenge} removes events that are no longer visible, {@code repair}
 * rebuilds corrupt parts of the index, and {@code group} runs persistent subscriptions on the
 * leader. {@code vault} stores the encryption keys for personal data.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node;

import org.jspecify.annotations.NullMarked;
