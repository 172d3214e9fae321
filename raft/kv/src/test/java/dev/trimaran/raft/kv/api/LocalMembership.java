package dev.trimaran.raft.kv.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.membership.rules.ListChanges;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.raft.node.model.NewMember;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A member list with the real transitions, but without a Raft group. Every member is caught up. */
public final class LocalMembership implements Membership {

  static final NodeId PEER = new NodeId(0x52);

  private final List<Consumer<MemberList>> listeners = new CopyOnWriteArrayList<>();
  private volatile MemberList list =
      MemberList.founding(
          List.of(
              ClusterMember.founder(PEER, "n2", List.of("127.0.0.1:2")),
              ClusterMember.founder(LocalNode.SELF, "n1", List.of("127.0.0.1:1"))));

  /** Whether the list's group has a leader. */
  volatile boolean isAvailable = true;

  /** Lets the founders report their first start, which allows changes. */
  public void startFounders() {
    for (ClusterMember member : list.members()) {
      set(ListChanges.report(list, member.id(), member.name(), Set.of(1L), Set.of()));
    }
  }

  void set(MemberList next) {
    list = next;
    listeners.forEach(listener -> listener.accept(next));
  }

  private CompletableFuture<MemberList> change(UnaryOperator<MemberList> transition) {
    return read()
        .thenApply(seen -> {
          set(transition.apply(seen));
          return list;
        });
  }

  private CompletableFuture<ClusterMember> add(NewMember member, @Nullable NodeId replaces) {
    return change(seen ->
            ListChanges.add(seen, new NodeId(0x51 + seen.members().size()), member, replaces))
        .thenApply(next -> next.members().getLast());
  }

  @Override
  public MemberList list() {
    return list;
  }

  @Override
  public CompletableFuture<MemberList> read() {
    return isAvailable
        ? completedFuture(list)
        : CompletableFuture.failedFuture(new IllegalStateException("no leader"));
  }

  @Override
  public void onChange(Consumer<MemberList> listener) {
    listeners.add(listener);
    listener.accept(list);
  }

  @Override
  public CompletableFuture<MemberList> await(Predicate<MemberList> condition) {
    CompletableFuture<MemberList> satisfied = new CompletableFuture<>();
    onChange(next -> {
      if (condition.test(next)) {
        satisfied.complete(next);
      }
    });
    return satisfied;
  }

  @Override
  public CompletableFuture<List<MemberStatus>> status() {
    return completedFuture(
        list.active().stream()
            .map(member -> new MemberStatus(member, true, "", Map.of()))
            .toList());
  }

  @Override
  public CompletableFuture<Map<NodeId, Long>> clocks() {
    return completedFuture(Map.of());
  }

  @Override
  public CompletableFuture<ClusterMember> add(NewMember member) {
    return add(member, null);
  }

  @Override
  public CompletableFuture<ClusterMember> replace(NodeId old, NewMember member) {
    return add(member, old);
  }

  @Override
  public CompletableFuture<MemberList> promote(NodeId id) {
    return change(seen -> {
      // A learner that has caught up has also reported its release.
      String name = ListChanges.requireLearner(seen, id).name();
      return ListChanges.promote(ListChanges.report(seen, id, name, Set.of(1L), Set.of()), id);
    });
  }

  @Override
  public CompletableFuture<MemberList> remove(Set<NodeId> ids) {
    return change(seen -> ListChanges.remove(seen, ids));
  }

  @Override
  public CompletableFuture<MemberList> update(NodeId id, List<String> addresses) {
    return change(seen -> ListChanges.update(seen, id, addresses));
  }

  @Override
  public CompletableFuture<RaftNodeConfig> configure(RaftNodeConfig group) {
    return completedFuture(group);
  }

  @Override
  public void checkReleases(Set<NodeId> running) {}

  @Override
  public void addGate(Gate gate) {}

  @Override
  public void publish(String name, String value) {}

  @Override
  public CompletableFuture<Void> removed() {
    return new CompletableFuture<>();
  }

  @Override
  public CompletableFuture<Void> stopped() {
    return new CompletableFuture<>();
  }
}
