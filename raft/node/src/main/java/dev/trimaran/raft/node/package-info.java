/**
 * An embeddable Raft node. It runs the consensus core and applies committed commands to a {@link
 * dev.trimaran.raft.node.StateMachine}. Applications start with {@link
 * dev.trimaran.raft.node.RaftNode}.
 *
 * <pre>
 *   clients ─► RunningNode ─┐                        ┌─► Wal           the log: one batch, one sync
 *                           ├─► Inbox ─► Driver ─────┼─► Outbound      frames to the peers
 *   peers ───► network ─────┘     ▲      core.step   ├─► Applier       the state machine
 *                                 │                  └─► SnapshotLoop  the snapshot files
 *                                 └── completions ◄──────────┘
 * </pre>
 *
 * <p>The core performs no I/O. The {@link dev.trimaran.raft.node.Driver} feeds it one input at a
 * time and executes the effects that it returns. The completion of a write is just another input.
 * In a node with peers, the driver's event loop therefore never blocks, and heartbeats are sent on
 * time even when the disk or the state machine is slow.
 *
 * <p>{@link dev.trimaran.raft.node.Proposals} retries a command whose outcome is unknown. The
 * session table in {@link dev.trimaran.raft.node.ReplicatedState} ensures that the state machine
 * applies it only once.
 *
 * <p>{@link dev.trimaran.raft.node.Admission} decides whether the node may participate in the
 * group, because a node that has lost its data could contradict its earlier votes and
 * acknowledgments. See {@code docs/internals/consensus.md} for the protocol and {@code
 * docs/internals/storage.md} for the files.
 */
@NullMarked
package dev.trimaran.raft.node;

import org.jspecify.annotations.NullMarked;
