package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftException.Reason;
import dev.trimaran.raft.node.driver.NodeRuntime;
import dev.trimaran.raft.node.model.DiskPriority;
import dev.trimaran.raft.node.model.Healing;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.NodeMetrics;
import dev.trimaran.raft.node.requests.Event;
import dev.trimaran.raft.node.requests.NodeContext;
import dev.trimaran.raft.node.requests.PeerRequests;
import dev.trimaran.raft.node.requests.Pending;
import dev.trimaran.raft.node.requests.Reads;
import dev.trimaran.raft.node.requests.SharedFuture;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The implementation of {@link RaftNode}. It validates requests and passes them to the event loops.
 */
sealed class RunningNode implements RaftNode permits KeptNode {

  private final NodeRuntime runtime;
  private final NodeContext context;
  private final NodeLimits limits;
  private final SharedFuture<Void> stopped;

  RunningNode(NodeRuntime runtime) {
    this.runtime = runtime;
    this.context = runtime.context();
    this.limits = context.config().limits();
    this.stopped = new SharedFuture<>(runtime.stopped());
  }

  /** Starts a node from the state on its disk. */
  static RunningNode start(
      World world,
      RaftNodeConfig config,
      StateMachine machine,
      ConsensusFactory factory,
      Set<PlantedBug> bugs)
      throws IOException {
    Configuration initial = Configuration.of(config.voters());
    var application =
        new NodeRuntime.Application(
            new MachineAdapter(machine),
            restored ->
                factory.create(config.self(), initial, config.raft(), restored, world.randomness()),
            RaftException::of);
    NodeRuntime runtime = NodeRuntime.start(world, config.settings(bugs), application);
    NodeRuntime.KeptFiles kept = runtime.kept();
    return kept == null ? new RunningNode(runtime) : new KeptNode(runtime, kept);
  }

  @Override
  public CompletableFuture<StateMachine.Result> propose(byte[] command) {
    return propose(command, DiskPriority.NORMAL);
  }

  @Override
  @SuppressWarnings("unchecked") // MachineAdapter returns only the state machine's results
  public CompletableFuture<StateMachine.Result> propose(byte[] command, DiskPriority priority) {
    if (command.length > limits.maxCommandBytes()) {
      return failed(
          Reason.TOO_LARGE,
          String.format(
              Locale.ROOT,
              "a command of %d bytes exceeds the limit of %d",
              command.length,
              limits.maxCommandBytes()));
    }
    if (runtime.isStopped()) {
      return failed(Reason.STOPPED, "the node has stopped");
    }
    Pending pending = new Pending(command, priority);
    if (context.proposals().tryReserve(pending)) {
      context.inbox().add(new Event.Propose(pending));
    }
    return failIfStopped(
        (CompletableFuture<StateMachine.Result>) (CompletableFuture<?>) pending.future);
  }

  @Override
  public CompletableFuture<Long> readIndex() {
    if (runtime.isStopped()) {
      return failed(Reason.STOPPED, "the node has stopped");
    }
    if (!context.reads().tryReserve()) {
      return failed(
          Reason.OVERLOADED,
          String.format(
              Locale.ROOT,
              "%d reads are in flight at this node; try again later",
              limits.maxReads()));
    }
    Reads.Call call = new Reads.Call();
    context.inbox().add(new Event.Read(call));
    return failIfStopped(call.future);
  }

  @Override
  public boolean isCurrent() {
    View view = view();
    return view.role() == Role.LEADER
        && runtime.driver().isAlone()
        && runtime.applier().appliedTerm() == view.term()
        && !runtime.isStopped();
  }

  @Override
  public CompletableFuture<Void> transferLeadership(NodeId target) {
    CompletableFuture<Void> future = new CompletableFuture<>();
    context.inbox().execute(() -> runtime.shutdown().transfer(target, future));
    return failIfStopped(future);
  }

  @Override
  public CompletableFuture<Void> changeMembers(View seen, Configuration target) {
    Objects.requireNonNull(seen, "seen");
    Objects.requireNonNull(target, "target");
    CompletableFuture<Void> future = new CompletableFuture<>();
    context.inbox().execute(() -> runtime.driver().changeMembers(seen, target, future));
    return failIfStopped(future);
  }

  @Override
  public Configuration committedConfiguration() {
    return runtime.driver().committedConfiguration();
  }

  @Override
  public View view() {
    return runtime.driver().view();
  }

  @Override
  public long applied() {
    return runtime.applier().applied();
  }

  @Override
  public CompletableFuture<Long> takeSnapshot() {
    CompletableFuture<Long> future = new CompletableFuture<>();
    runtime.applier().takeSnapshot(future);
    return failIfStopped(future);
  }

  @Override
  public void probeLoops(Runnable task) {
    context.inbox().execute(() -> runtime.applier().inbox().execute(task));
  }

  @Override
  public void onRoleChange(RoleListener listener) {
    context.inbox().execute(() -> runtime.driver().listen(listener::changed));
  }

  @Override
  public CompletableFuture<byte[]> ask(NodeId peer, byte[] question, Duration timeout) {
    Checks.argument(timeout.isPositive(), "timeout must be positive");
    if (question.length > limits.maxAskBytes()) {
      return failed(
          Reason.TOO_LARGE,
          String.format(
              Locale.ROOT,
              "a request of %d bytes exceeds the limit of %d",
              question.length,
              limits.maxAskBytes()));
    }
    PeerRequests.Request request = PeerRequests.Request.of(peer, question, timeout);
    context.inbox().execute(() -> runtime.peerRequests().ask(request));
    return failIfStopped(request.answer());
  }

  @Override
  public void onAsk(AskHandler handler) {
    context.inbox().execute(() -> runtime.peerRequests().handler(handler::answer));
  }

  @Override
  public NodeMetrics metrics() {
    return runtime.metrics();
  }

  @Override
  public Healing healing() {
    return runtime.healer();
  }

  @Override
  public boolean isDiskFull() {
    return runtime.driver().isLowOnSpace();
  }

  @Override
  public CompletableFuture<Void> stopped() {
    return stopped.get();
  }

  @Override
  public void shutdown() {
    context.inbox().execute(() -> runtime.shutdown().begin(view()));
  }

  @Override
  public void fail(Throwable fault) {
    runtime.failed(fault);
  }

  @Override
  public void close() {
    shutdown();
    long timeout = Durations.nanos(limits.closeTimeout()) + TimeUnit.SECONDS.toNanos(5);
    try {
      runtime.stopped().get(timeout, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      runtime.stop(null); // the event loop is stuck in application code
    } catch (ExecutionException e) {
      // The failure is reported by stopped().
      Checks.that(runtime.isStopped(), "a node that has failed must be stopped");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Stops without transferring leadership or finishing log writes. To peers, this looks like a
   * crash.
   */
  void abort() {
    context.inbox().execute(() -> runtime.stop(null));
  }

  /** Fails the future if the node has stopped, because a stopped node would never complete it. */
  private <T> CompletableFuture<T> failIfStopped(CompletableFuture<T> future) {
    if (runtime.isStopped()) {
      future.completeExceptionally(new RaftException(Reason.STOPPED, "the node has stopped"));
    }
    return future;
  }

  private static <T> CompletableFuture<T> failed(Reason reason, String message) {
    return CompletableFuture.failedFuture(new RaftException(reason, message));
  }
}
