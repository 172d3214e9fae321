package dev.trimaran.raft.kv.api;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.kv.machine.KvMachine;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.model.DiskPriority;
import dev.trimaran.raft.node.model.Healing;
import dev.trimaran.raft.node.model.NodeMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A single-node group that applies each proposal immediately. Tests can inject failures. */
public final class LocalNode implements RaftNode {

  public static final NodeId SELF = new NodeId(0x51);
  public static final NodeId OTHER = new NodeId(0x52);

  private final KvMachine machine;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final List<byte[]> committed = new ArrayList<>();
  private long index;
  private @Nullable AskHandler handler;
  private volatile @Nullable NodeId leader = SELF;
  private volatile RaftException.@Nullable Reason failure;
  volatile long term = 7;
  volatile boolean isCurrent;

  /** If set, receives the futures of reads, which the test then completes. */
  volatile @Nullable Queue<CompletableFuture<Long>> heldReads;

  /** If set, proposals are applied only when this future completes. */
  public volatile @Nullable CompletableFuture<Void> commit;

  public LocalNode(KvMachine machine) {
    this.machine = machine;
  }

  /** Makes all later requests fail for the given reason. Null restores normal operation. */
  public void fail(RaftException.@Nullable Reason reason) {
    failure = reason;
  }

  /** Sets the leader. Null means that there is no leader. */
  public void lead(@Nullable NodeId next) {
    leader = next;
  }

  @Override
  public synchronized CompletableFuture<StateMachine.Result> propose(byte[] command) {
    CompletableFuture<Void> held = commit;
    if (held != null && !held.isDone()) {
      return held.thenCompose(_ -> propose(command));
    }
    RaftException.Reason reason = failure;
    if (reason != null) {
      return CompletableFuture.failedFuture(new RaftException(reason, "told to fail"));
    }
    StateMachine.Result result = machine.apply(++index, view().term(), command);
    machine.batchApplied(index);
    return CompletableFuture.completedFuture(result);
  }

  @Override
  public CompletableFuture<StateMachine.Result> propose(byte[] command, DiskPriority priority) {
    return propose(command);
  }

  @Override
  public CompletableFuture<Void> changeMembers(View seen, Configuration target) {
    throw new UnsupportedOperationException("the members are fixed");
  }

  @Override
  public Configuration committedConfiguration() {
    return view().configuration();
  }

  @Override
  public void probeLoops(Runnable task) {
    task.run();
  }

  @Override
  public boolean isDiskFull() {
    return false;
  }

  @Override
  public Healing healing() {
    throw new UnsupportedOperationException("no disk here");
  }

  /** Simulates a commit by other nodes. This node applies the command before the next read. */
  public synchronized void committed(byte[] command) {
    committed.add(command);
  }

  @Override
  public CompletableFuture<Long> readIndex() {
    Queue<CompletableFuture<Long>> held = heldReads;
    if (held != null) {
      var read = new CompletableFuture<Long>();
      held.add(read);
      return read;
    }
    synchronized (this) {
      List<byte[]> late = List.copyOf(committed);
      committed.clear();
      late.forEach(this::propose);
    }
    RaftException.Reason reason = failure;
    return reason == null
        ? CompletableFuture.completedFuture(index)
        : CompletableFuture.failedFuture(new RaftException(reason, "told to fail"));
  }

  @Override
  public boolean isCurrent() {
    return isCurrent;
  }

  @Override
  public CompletableFuture<Void> transferLeadership(NodeId target) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public View view() {
    NodeId now = leader;
    Role role = SELF.equals(now) ? Role.LEADER : Role.FOLLOWER;
    Configuration all = Configuration.of(Set.of(SELF, OTHER));
    return new View(SELF, role, term, null, now, 1, 0, index, index, index, index, 7, all);
  }

  @Override
  public long applied() {
    return index;
  }

  @Override
  public CompletableFuture<Long> takeSnapshot() {
    throw new UnsupportedOperationException("no disk here");
  }

  @Override
  public void onRoleChange(RoleListener listener) {
    listener.changed(view());
  }

  /** Answers a request to a peer with this node's own handler, which stands in for the leader. */
  @Override
  public CompletableFuture<byte[]> ask(NodeId peer, byte[] question, Duration timeout) {
    AskHandler asked = handler;
    if (asked == null) {
      throw new AssertionError("nobody answers");
    }
    return asked.answer(SELF, question);
  }

  @Override
  public void onAsk(AskHandler next) {
    handler = next;
  }

  @Override
  public NodeMetrics metrics() {
    throw new UnsupportedOperationException("no metrics here");
  }

  @Override
  public CompletableFuture<Void> stopped() {
    return stopped;
  }

  @Override
  public void shutdown() {
    stopped.complete(null);
  }

  @Override
  public void fail(Throwable fault) {
    stopped.completeExceptionally(fault);
  }

  @Override
  public void close() {
    shutdown();
  }
}
