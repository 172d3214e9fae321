package dev.trimaran.raft.node.membership.runtime;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.membership.rules.ListChanges;
import dev.trimaran.raft.node.membership.rules.Reconciler;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The background work that completes membership changes. The local copy of the list only decides
 * whether a duty is worth starting; the duty itself reads the list linearizably. A duty that fails
 * is started again by a later check, on this node or on the group's next leader.
 */
final class MemberDuties {

  private enum Kind {
    REPORT,
    JOIN,
    FINISH_REMOVAL,
    RECONCILE
  }

  private record Duty(Kind kind, long group) {}

  private final MemberSettings settings;
  private final LocalGroups groups;
  private final ReplicatedList replicated;
  private final LocalMember local;
  private final MemberLoop loop;
  private final Consumer<Throwable> onFailure;
  private final Set<Duty> running = new HashSet<>();
  private final Set<Long> unsupportedLogged = new HashSet<>();

  /** The time at which this node first saw that all groups had demoted each leaving member. */
  private final Map<NodeId, Long> demotedAtNanos = new HashMap<>();

  private boolean reported;

  /**
   * Creates the duties.
   *
   * @param onFailure receives the failure of each attempt
   */
  MemberDuties(
      MemberSettings settings,
      LocalGroups groups,
      ReplicatedList replicated,
      LocalMember local,
      MemberLoop loop,
      Consumer<Throwable> onFailure) {
    this.settings = settings;
    this.groups = groups;
    this.replicated = replicated;
    this.local = local;
    this.loop = loop;
    this.onFailure = onFailure;
  }

  /** Starts each duty that the list calls for and that is not running. */
  void check(MemberList list) {
    if (!reported || withReport(list).version() != list.version()) {
      start(
          Kind.REPORT,
          MemberList.GROUP,
          () -> replicated.change(this::withReport).thenRun(() -> reported = true));
    }
    if (isReadyToJoin(list)) {
      start(Kind.JOIN, MemberList.GROUP, this::join);
    }
    if (!removable(list).isEmpty()) {
      start(Kind.FINISH_REMOVAL, MemberList.GROUP, this::finishRemoval);
    }
    for (long id : local.allGroups()) {
      LocalGroups.Group group = groups.group(id);
      if (group != null && needsReconciling(list, id, group.view())) {
        start(Kind.RECONCILE, id, () -> reconcile(id, group, list));
      }
    }
  }

  /** Returns whether every group follows the list, so that only a new list can call for a duty. */
  boolean isIdle(MemberList list) {
    for (ClusterMember member : list.members()) {
      if (member.state() == State.JOINING || member.state() == State.LEAVING) {
        return false;
      }
    }
    Configuration target = Reconciler.target(list);
    for (long id : local.allGroups()) {
      LocalGroups.Group group = groups.group(id);
      if (group == null || !group.view().configuration().equals(target)) {
        return false;
      }
    }
    return reported && running.isEmpty() && list.isSettled();
  }

  private void start(Kind kind, long group, Supplier<CompletableFuture<?>> attempt) {
    var duty = new Duty(kind, group);
    if (running.add(duty)) {
      var _ =
          attempt
              .get()
              .whenComplete((result, failure) -> {
                running.remove(duty);
                if (failure != null) {
                  failed(group, Futures.cause(failure));
                }
              });
    }
  }

  private void failed(long group, Throwable failure) {
    if (failure instanceof MemberChangeException rejected
        && rejected.reason() == MemberChangeException.Reason.UNSUPPORTED
        && unsupportedLogged.add(group)) {
      settings
          .logger()
          .warn("group {} cannot follow the member list: {}", group, failure.getMessage());
    }
    onFailure.accept(failure);
  }

  private MemberList withReport(MemberList list) {
    return ListChanges.report(
        list, settings.self(), settings.name(), settings.groups(), settings.storedGroups());
  }

  private boolean isReadyToJoin(MemberList list) {
    return list.member(settings.self()).filter(self -> self.state() == State.JOINING).isPresent()
        && local.mayVote(list);
  }

  private CompletableFuture<?> join() {
    return replicated.changeAsync(list ->
        local
            .isCaughtUp()
            .thenApply(caughtUp ->
                caughtUp && isReadyToJoin(list)
                    ? ListChanges.promote(list, settings.self())
                    : list));
  }

  /**
   * Returns the leaving members whose removal this node may complete. A demoted member stays
   * connected for another election timeout, so that it can answer a request for its own removal.
   */
  private Set<NodeId> removable(MemberList list) {
    Set<NodeId> ids = new TreeSet<>();
    boolean mayDecide =
        list.voters().contains(settings.self())
            && local.allGroups().containsAll(list.requiredGroups())
            && list.isSettled();
    long now = loop.nanoTime();
    for (ClusterMember member : list.members()) {
      if (member.state() != State.LEAVING) {
        demotedAtNanos.remove(member.id());
      } else if (mayDecide) {
        long since = now - demotedAtNanos.computeIfAbsent(member.id(), _ -> now);
        if (since >= Durations.nanos(settings.electionTimeout()) && local.gate(member).isEmpty()) {
          ids.add(member.id());
        }
      }
    }
    return ids;
  }

  private CompletableFuture<?> finishRemoval() {
    // Gates read the state of other groups, so that state must be at least as new as the list.
    return replicated.changeAsync(list ->
        local
            .isCaughtUp()
            .thenApply(
                current -> current ? ListChanges.finishRemoval(list, removable(list)) : list));
  }

  private static boolean needsReconciling(MemberList list, long id, View view) {
    return view.role() == Role.LEADER
        && !view.configuration().joint()
        && list.group(id)
            .filter(group ->
                group.settledAt() < list.changedAt()
                    || !view.configuration().equals(Reconciler.target(list)))
            .isPresent();
  }

  /**
   * Takes one step in a group that this node leads. The order matters. The view is taken first, and
   * the list is read afterwards, so the list is at least as new as the list behind the view's
   * configuration. The core rejects the step if the view is outdated by then. With a stale list, a
   * new leader would undo the change that its predecessor made.
   */
  private CompletableFuture<?> reconcile(long id, LocalGroups.Group group, MemberList localCopy) {
    View seen = group.view();
    if (seen.configuration().joint()) {
      return completedFuture(null);
    }
    CompletableFuture<MemberList> read =
        settings.bugs().contains(PlantedBug.STALE_LIST)
            ? completedFuture(localCopy)
            : replicated.read();
    return read.thenCompose(list -> {
      Configuration next = Reconciler.next(list, seen);
      CompletableFuture<Void> committed = loop.resume(group.changeMembers(seen, next));
      return next.equals(Reconciler.target(list))
          ? committed.thenCompose(_ -> settle(id, group, seen.term(), list.version()))
          : committed;
    });
  }

  /**
   * Reports a committed configuration to the list, after a quorum has confirmed this node's term. A
   * deposed leader might find that its configuration matches the list while its successor is acting
   * on an older version. After the confirmation, every later leader reads a newer list.
   */
  private CompletableFuture<Void> settle(
      long id, LocalGroups.Group group, long term, long version) {
    return loop.resume(group.readIndex())
        .thenCompose(_ ->
            group.view().term() == term
                ? replicated.change(list -> ListChanges.settle(list, id, version)).thenRun(() -> {})
                : completedFuture(null));
  }
}
