/**
 * An embeddable Raft node. It runs the consensus core and applies committed commands to a {@link
 * dev.trimaran.raft.node.StateMachine}. The entry point for applications is {@link
 * dev.trimaran.raft.node.RaftNode}. {@link dev.trimaran.raft.node.RaftGroups} runs several groups
 * on one node, and {@link dev.trimaran.raft.node.Membership} adds and removes members.
 *
 * <p>The consensus core performs no I/O. The {@link dev.trimaran.raft.node.driver.Driver} takes
 * events from a queue (the inbox) and passes them to the core one at a time. The core returns
 * actions to perform, called effects, which the driver hands to the components on the right:
 *
 * <pre>
 *   clients ─► RunningNode ─┐                        ┌─► Wal           writes and syncs the log
 *                           ├─► Inbox ─► Driver ─────┼─► Outbound      sends messages to peers
 *   peers ───► network ─────┘     ▲                  ├─► Applier       runs the state machine
 *                                 │                  └─► SnapshotLoop  handles snapshot files
 *                                 └── completions ◄──────────┘
 * </pre>
 *
 * <p>These components work asynchronously and report completions back through the inbox. In a node
 * with peers, the driver's event loop therefore never blocks, and heartbeats are sent on time even
 * when the disk or the state machine is slow.
 *
 * <p>{@link dev.trimaran.raft.node.requests.Proposals} retries a command whose outcome is unknown.
 * The session table in {@link dev.trimaran.raft.node.apply.ReplicatedState} detects the duplicates,
 * so the state machine applies the command only once.
 *
 * <p>{@link dev.trimaran.raft.node.admission.Admission} decides whether the node may participate in
 * the group. This check is needed because a node that has lost its data could contradict its
 * earlier votes and acknowledgments. See {@code docs/internals/consensus.md} for the protocol and
 * {@code docs/internals/storage.md} for the files.
 */
@NullMarked
package dev.trimaran.raft.node;

import org.jspecify.annotations.NullMarked;
