package dev.trimaran.raft.node;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.membership.rules.GroupNames;
import dev.trimaran.raft.node.membership.rules.ListState;
import dev.trimaran.raft.node.membership.runtime.MemberRuntime;
import dev.trimaran.raft.node.membership.runtime.MemberSettings;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.raft.node.model.NewMember;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The implementation of {@link Membership}, which connects the runtime to the node's groups. */
final class RunningMembership implements Membership {

  /** A group ID that receives no frames, only the notices that the network sends to all groups. */
  private static final long NO_GROUP = Long.MIN_VALUE;

  private final MemberRuntime runtime;
  private final MemberSettings settings;

  private RunningMembership(MemberRuntime runtime, MemberSettings settings) {
    this.runtime = runtime;
    this.settings = settings;
  }

  static RunningMembership start(RaftGroups groups, MembershipConfig config) throws IOException {
    MemberSettings settings = settings(groups, config);
    World world = groups.worldOf(MemberList.GROUP);
    var state = new ListState();
    var listGroup = new ListGroup(groups);
    var runtime = new MemberRuntime(world, settings, config.known(), state, listGroup);
    RaftNode node = listGroup.start(config.raft(), runtime.list(), state, runtime::applied);
    node.onAsk((from, probe) -> runtime.answer(probe));
    Network notices = groups.worldOf(NO_GROUP).network();
    notices.open(new RemovalNotices(runtime));
    runtime.start();
    var _ =
        node.stopped().whenComplete((result, failure) -> runtime.stop(ListGroup.cause(failure)));
    var _ =
        runtime
            .stopped()
            .whenComplete((result, failure) -> {
              notices.close();
              if (failure != null && !node.stopped().isDone()) {
                node.fail(failure);
              }
            });
    return new RunningMembership(runtime, settings);
  }

  private static MemberSettings settings(RaftGroups groups, MembershipConfig config)
      throws IOException {
    Set<Long> candidates = new TreeSet<>(config.groups());
    candidates.addAll(config.groupNames().keySet());
    Set<Long> stored = new TreeSet<>();
    for (long group : candidates) {
      if (!groups.worldOf(group).disk().list("wal").isEmpty()) {
        stored.add(group);
      }
    }
    RaftNodeConfig raft = config.raft();
    return new MemberSettings(
        raft.self(),
        config.name(),
        config.groups(),
        stored,
        new GroupNames(config.groupNames()),
        raft.tick().multipliedBy(raft.raft().electionTicks()),
        raft.withGroup(MemberList.GROUP).settings().logger(),
        groups.bugs());
  }

  @Override
  public MemberList list() {
    return runtime.list();
  }

  @Override
  public CompletableFuture<MemberList> read() {
    return runtime.read();
  }

  @Override
  public void onChange(Consumer<MemberList> listener) {
    runtime.onChange(listener);
  }

  @Override
  public CompletableFuture<MemberList> await(Predicate<MemberList> condition) {
    return runtime.await(condition);
  }

  @Override
  public CompletableFuture<List<MemberStatus>> status() {
    return runtime.status();
  }

  @Override
  public CompletableFuture<Map<NodeId, Long>> clocks() {
    return runtime.clocks();
  }

  @Override
  public void checkReleases(Set<NodeId> running) throws IOException {
    try {
      runtime.checkReleases(running).join();
    } catch (CompletionException e) {
      throw new IOException(requireNonNull(e.getCause()).getMessage());
    }
  }

  @Override
  public CompletableFuture<ClusterMember> add(NewMember member) {
    return runtime.add(member, null);
  }

  @Override
  public CompletableFuture<ClusterMember> replace(NodeId old, NewMember member) {
    return runtime.add(member, old);
  }

  @Override
  public CompletableFuture<MemberList> promote(NodeId id) {
    return runtime.promote(id);
  }

  @Override
  public CompletableFuture<MemberList> remove(Set<NodeId> ids) {
    return runtime.remove(Set.copyOf(ids));
  }

  @Override
  public CompletableFuture<MemberList> update(NodeId id, List<String> addresses) {
    return runtime.update(id, List.copyOf(addresses));
  }

  @Override
  public CompletableFuture<RaftNodeConfig> configure(RaftNodeConfig config) {
    long id = config.group();
    Checks.argument(
        settings.groups().contains(id), "name the group in MembershipConfig.withGroups first");
    MemberList known = list();
    CompletableFuture<MemberList> listed =
        known.group(id).isPresent()
            ? CompletableFuture.completedFuture(known)
            : await(list -> list.group(id).isPresent());
    return listed.thenApply(list -> config.withVoters(list.group(id).orElseThrow().firstVoters()));
  }

  @Override
  public void publish(String name, String value) {
    runtime.setAttribute(name, value);
  }

  @Override
  public void addGate(Gate gate) {
    runtime.addGate(gate::waitsFor);
  }

  @Override
  public CompletableFuture<Void> removed() {
    return runtime.removed();
  }

  @Override
  public CompletableFuture<Void> stopped() {
    return runtime.stopped();
  }

  private record RemovalNotices(MemberRuntime runtime) implements Network.Receiver {

    @Override
    public void received(NodeId from, ByteBuffer frame) {}

    @Override
    public void unreachable(NodeId peer) {}

    @Override
    public void removed(NodeId reporter) {
      runtime.rejectedAsRemoved();
    }
  }
}
