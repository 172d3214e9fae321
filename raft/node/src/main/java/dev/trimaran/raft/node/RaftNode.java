package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.model.DiskPriority;
import dev.trimaran.raft.node.model.Healing;
import dev.trimaran.raft.node.model.NodeMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A running node of a Raft group. Requests can be sent to any node, because followers forward them
 * to the leader when necessary.
 *
 * <pre>{@code
 * try (RaftNode node = RaftNode.start(world, config, machine)) {
 *   StateMachine.Result result = node.propose(command).join(); // a replicated write
 *   node.readIndex().join(); // after this, reading the state machine is linearizable
 * }
 * }</pre>
 *
 * <p>Futures complete on the node's own threads, so callbacks attached to them must be short or run
 * on another executor. Futures fail with a {@link RaftException}, which indicates whether the
 * command may still have been applied.
 */
public interface RaftNode extends AutoCloseable {

  /**
   * Starts a node from the state on its disk. If the log or the snapshot is damaged and the other
   * voters form a quorum, the node discards the damaged files and copies their content from its
   * peers.
   *
   * @throws IOException if the disk fails, contains another node's files ({@link
   *     dev.trimaran.raft.node.model.WrongDirectoryException}) or contains damage that the node
   *     cannot repair ({@link dev.trimaran.raft.node.model.DamagedFileException}). The message
   *     explains what to do.
   */
  static RaftNode start(World world, RaftNodeConfig config, StateMachine machine)
      throws IOException {
    return start(world, config, machine, RaftCore::new);
  }

  /** Starts a node with a custom consensus implementation. */
  static RaftNode start(
      World world, RaftNodeConfig config, StateMachine machine, ConsensusFactory consensus)
      throws IOException {
    return RunningNode.start(world, config, machine, consensus, Set.of());
  }

  /**
   * Replicates a command and applies it exactly once. The future completes with the result of
   * applying the command on this node. After a leader change, the node retries the command
   * automatically; a retry never causes the command to be applied twice.
   */
  CompletableFuture<StateMachine.Result> propose(byte[] command);

  /** Proposes a command that, depending on its priority, may use the reserve of a full disk. */
  CompletableFuture<StateMachine.Result> propose(byte[] command, DiskPriority priority);

  /**
   * Waits until this node has applied every entry that was committed at the time of the call. Once
   * the future completes, a read of the local state machine is linearizable. Concurrent calls are
   * batched.
   *
   * @return a future that completes with the index of an entry that has been applied, at or after
   *     the commit index at the time of the call
   */
  CompletableFuture<Long> readIndex();

  /**
   * Returns whether reads of the local state machine are linearizable without calling {@link
   * #readIndex}. The result is true only if this node is the group's only member, is the leader,
   * and has applied an entry of its current term.
   */
  boolean isCurrent();

  /**
   * Transfers leadership to another voter. Must be called on the leader. The future completes when
   * the target has become leader.
   */
  CompletableFuture<Void> transferLeadership(NodeId target);

  /**
   * Changes the voters and learners of this group. Must be called on the leader. The future
   * completes when {@code target} is committed. If {@code target} is the current configuration,
   * nothing is appended, and the call succeeds only if that configuration is committed.
   *
   * <p>To add a voter, start the new node with the group's first voters in its configuration, and
   * add it as a learner. Make it a voter once {@link #readIndex} has completed on the new node,
   * which shows that it has caught up. A leader may demote or remove itself; it then transfers
   * leadership to one of the new voters. Never reuse the ID of a removed node.
   *
   * <p>This method changes one group and does not give the network the addresses of new nodes.
   * {@link Membership} does both for all groups of a cluster; do not combine it with this method.
   *
   * @param seen the {@link #view} on which the caller based its decision. The change is rejected if
   *     the term or the configuration has changed since.
   * @param target the voters and learners that the group should have; not a joint configuration
   * @return a future that fails with a {@link MemberChangeException} if the change is rejected or
   *     does not finish within the proposal timeout, and with a {@link RaftException} if the node
   *     stops
   */
  CompletableFuture<Void> changeMembers(View seen, Configuration target);

  /**
   * Returns the latest configuration that this node knows to be committed. The configuration in
   * {@link #view} may be newer, because a configuration takes effect as soon as it is appended.
   */
  Configuration committedConfiguration();

  /** Returns the latest consensus state that the node's event loop has published. */
  View view();

  /** Returns the index of the last entry applied to the local state machine. */
  long applied();

  /**
   * Takes a snapshot of the local state machine as soon as possible, regardless of the {@link
   * dev.trimaran.raft.node.model.SnapshotPolicy}. If a snapshot is already being written, the new
   * snapshot starts when that write has finished. The log is then compacted as usual. Compaction
   * deletes only full segment files, never the segment that is being written.
   *
   * @return a future that completes with the snapshot's last index once the snapshot is durable
   */
  CompletableFuture<Long> takeSnapshot();

  /**
   * Passes a task through the queues of the Raft loop and the apply loop, in order to measure their
   * delay. A node that has stopped may never run the task.
   *
   * @hidden for Trimaran's own modules
   */
  void probeLoops(Runnable task);

  /**
   * Returns a reader for the committed log.
   *
   * @throws IllegalStateException if the group does not use {@link
   *     dev.trimaran.raft.core.model.Retention#KEEP}
   */
  default LogReader log() {
    throw new IllegalStateException(
        "this group compacts its log after snapshots; use Retention.KEEP to keep it");
  }

  /**
   * Applies this node's log to a second state machine, starting at the first entry. Duplicate
   * commands are skipped, just as they were for the node's own state machine. The replay stops at
   * this node's commit index or when {@code shouldStop} returns true. This method blocks.
   *
   * @throws IOException if an entry is corrupt, the disk fails or the thread is interrupted
   * @throws IllegalStateException if the group does not use {@code Retention.KEEP}
   */
  default void replay(StateMachine other, BooleanSupplier shouldStop) throws IOException {
    throw new IllegalStateException(
        "this group compacts its log after snapshots; use Retention.KEEP to keep it");
  }

  /**
   * Returns a rewriter, which can erase data from the entries in this node's log.
   *
   * @throws IllegalStateException if the group does not use {@code Retention.KEEP}
   */
  default LogRewriter rewriter() {
    throw new IllegalStateException(
        "this group compacts its log after snapshots; use Retention.KEEP to keep it");
  }

  /**
   * Adds a listener for changes of role, term and leader. The listener is first called with the
   * current view, and then after every change. Calls are made in order on the node's thread, so
   * they must be short. An exception from the listener stops the node. The listener is not called
   * when the node stops; use {@link #stopped} for that.
   */
  void onRoleChange(RoleListener listener);

  /**
   * Sends a request to a peer, or to this node, without going through the log. The response is
   * produced by the handler that the receiving node has set with {@link #onAsk}.
   */
  CompletableFuture<byte[]> ask(NodeId peer, byte[] request, Duration timeout);

  /** Sets the handler for requests that are sent to this node with {@link #ask}. */
  void onAsk(AskHandler handler);

  /** Returns the node's metrics. Counters start at zero when the node starts. */
  NodeMetrics metrics();

  /**
   * Returns whether this node's disk is nearly full. While it is, the node rejects ordinary
   * proposals with {@link RaftException.Reason#DISK_FULL}.
   */
  boolean isDiskFull();

  /** Returns the controls and metrics of the scrub, which finds and repairs damaged files. */
  Healing healing();

  /**
   * Returns a future that completes when the node has stopped. It completes exceptionally if a
   * failure stopped the node.
   */
  CompletableFuture<Void> stopped();

  /**
   * Starts a graceful shutdown and returns immediately. The node stops accepting proposals,
   * transfers leadership if it is the leader, and finishes pending log writes. Use {@link #stopped}
   * to wait for the shutdown to complete.
   */
  void shutdown();

  /**
   * Stops the node because of a failure that the node cannot detect itself, such as an error in the
   * state machine's own files. The node stops without a graceful shutdown, and the future from
   * {@link #stopped} completes exceptionally with {@code fault}. Any thread may call this method.
   */
  void fail(Throwable fault);

  /**
   * Shuts the node down gracefully and waits until it has stopped. Do not call this method on one
   * of the node's own threads, such as in a callback of the future returned by {@link #propose}.
   * The call would block for {@link dev.trimaran.raft.node.model.NodeLimits#closeTimeout} plus 5
   * seconds and then stop the node abruptly.
   */
  @Override
  void close();

  /** A listener for changes of role, term and leader. See {@link #onRoleChange}. */
  @FunctionalInterface
  interface RoleListener {
    void changed(View view);
  }

  /** A handler for requests from peers. See {@link #onAsk}. */
  @FunctionalInterface
  interface AskHandler {
    CompletableFuture<byte[]> answer(NodeId from, byte[] request);
  }
}
