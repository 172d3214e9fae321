package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.model.NodeMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One running node of one Raft group. Every node serves every request: it forwards to the leader
 * what only a leader can do.
 *
 * <p>Futures complete on the node's own threads, so continuations must be short or use another
 * executor. They fail with {@link RaftException}, which says whether the command may have been
 * applied all the same.
 */
public interface RaftNode extends AutoCloseable {

  /**
   * Starts a node with the state on its disk.
   *
   * @throws IOException when the disk fails, holds another node's files ({@link
   *     dev.trimaran.raft.node.model.WrongDirectoryException}) or damaged ones ({@link
   *     dev.trimaran.raft.node.model.DamagedFileException}); the message says what to do
   */
  static RaftNode start(World world, RaftNodeConfig config, StateMachine machine)
      throws IOException {
    return start(world, config, machine, RaftCore::new);
  }

  /** As the other, with a consensus of your own. */
  static RaftNode start(
      World world, RaftNodeConfig config, StateMachine machine, ConsensusFactory consensus)
      throws IOException {
    return new RunningNode(NodeRuntime.start(world, config, machine, consensus, Set.of()));
  }

  /**
   * Replicates a command and applies it exactly once; completes with the result of applying it
   * here. After a change of leader the node proposes the command again, under the same session.
   */
  CompletableFuture<StateMachine.Result> propose(byte[] command);

  /**
   * Completes when this node has applied every entry that was committed at the time of the call. A
   * read of the local machine is then linearizable. Calls are batched.
   *
   * @return an index up to which the machine has applied, at least
   */
  CompletableFuture<Long> readIndex();

  /**
   * Whether reads of the local machine are linearizable without a call of {@link #readIndex}. That
   * is true for the only voter of a group, which needs no answer of a peer, from its first entry as
   * a leader on.
   */
  boolean isCurrent();

  /** Transfers leadership; completes when the target leads. */
  CompletableFuture<Void> transferLeadership(NodeId target);

  /** The visible consensus state, a moment old. */
  View view();

  /** Index up to which the local machine has applied. */
  long applied();

  /**
   * Takes a snapshot of the local machine as it is now or a little later, whether or not {@link
   * dev.trimaran.raft.node.model.SnapshotPolicy} makes one due. It waits until a snapshot under way
   * is written. The node then drops log as after any snapshot: only full segments, never the one
   * being written.
   *
   * @return the last index that the snapshot includes, once it is durable
   */
  CompletableFuture<Long> takeSnapshot();

  /**
   * The committed log, readable by index.
   *
   * @throws IllegalStateException when the group does not keep its log ({@link
   *     dev.trimaran.raft.core.model.Retention#KEEP})
   */
  default LogReader log() {
    throw new IllegalStateException(
        "this group compacts its log after snapshots; use Retention.KEEP to keep it");
  }

  /**
   * Applies the log to another machine as this node has applied it to its own: from the first entry
   * on, each command once. It ends at the last entry committed here, or when {@code enough} is
   * true. Blocks.
   *
   * @throws IOException when an entry is damaged, the disk fails or the thread is interrupted
   * @throws IllegalStateException as for {@link #log}
   */
  default void replay(StateMachine other, BooleanSupplier enough) throws IOException {
    throw new IllegalStateException(
        "this group compacts its log after snapshots; use Retention.KEEP to keep it");
  }

  /**
   * Rewrites full segments of this node's log, to remove data from them.
   *
   * @throws IllegalStateException as for {@link #log}
   */
  default LogRewriter rewriter() {
    throw new IllegalStateException(
        "this group compacts its log after snapshots; use Retention.KEEP to keep it");
  }

  /**
   * Adds a listener for role, term and leader. It is called once with the current view, however
   * late it is added, and then after every change. The calls are made in order on the node's
   * thread, so they must be short; an exception stops the node. There is no call when the node
   * stops: use {@link #stopped} for that.
   */
  void onRoleChange(RoleListener listener);

  /** Sends a request outside the log to a peer, or to this node itself; see {@link #onAsk}. */
  CompletableFuture<byte[]> ask(NodeId peer, byte[] question, Duration timeout);

  /** Sets the handler that answers the requests of {@link #ask}. */
  void onAsk(AskHandler handler);

  /** Counters since the start of the node. */
  NodeMetrics metrics();

  /**
   * Whether this node's disk is nearly full: it then refuses proposals, with {@link
   * RaftException.Reason#DISK_FULL}, until there is room again.
   */
  default boolean isDiskFull() {
    return false;
  }

  /** Completes when the node has stopped; exceptionally when a fault stopped it. */
  CompletableFuture<Void> stopped();

  /**
   * Starts a graceful stop: the node accepts no more proposals, transfers leadership if it leads,
   * and lets the log drain. Does not wait; see {@link #stopped}.
   */
  void shutdown();

  /**
   * Stops the node because of a fault that it cannot detect itself, for example in files of its
   * machine. It stops as after a failed sync of the log, and {@link #stopped} completes with the
   * fault. For any thread.
   */
  void fail(Throwable fault);

  /**
   * As {@link #shutdown}, and waits for the end. Do not call it on the node's own threads, such as
   * in a continuation of {@link #propose}: there it waits in vain until 5 s after {@link
   * dev.trimaran.raft.node.model.NodeLimits#closeTimeout}, then stops the node abruptly.
   */
  @Override
  void close();

  /** See {@link #onRoleChange}. */
  @FunctionalInterface
  interface RoleListener {
    void changed(View view);
  }

  /** See {@link #onAsk}. */
  @FunctionalInterface
  interface AskHandler {
    CompletableFuture<byte[]> answer(NodeId from, byte[] question);
  }
}
