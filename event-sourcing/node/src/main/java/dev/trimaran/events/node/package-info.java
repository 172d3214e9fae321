/**
 * The replicated event store on one node. The log of a Raft group is kept permanently and serves as
 * the event log. {@link dev.trimaran.events.node.EventNode} assembles the components. The following
 * diagram shows the packages that a request passes through:
 *
 * <pre>{@code
 * append:  client --> access --> api --> write --> Raft log --> machine --> storage
 * read:    client --> access --> api --> read --+--> storage (to locate the events)
 *                                               +--> Raft log (to fetch the events)
 * }</pre>
 *
 * <p>{@code access} checks permissions, {@code api} implements the client protocol, and {@code
 * storage} holds the index.
 *
 * <p>Each append becomes one command, which the receiving node forwards to the leader. Every node
 * applies committed commands in log order: {@code machine} evaluates them with the state machine in
 * {@code events.core} and passes the recorded events to the index. The receiving node responds to
 * an append only after it has applied the command, so the client can read its own writes on that
 * node.
 *
 * <p>The index and the checkpoints (snapshots of the state machine) are derived from the log, so a
 * node that loses them rebuilds them by replaying the log.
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
