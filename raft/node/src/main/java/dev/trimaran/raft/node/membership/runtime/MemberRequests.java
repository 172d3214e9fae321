package dev.trimaran.raft.node.membership.runtime;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.node.membership.rules.ListChanges;
import dev.trimaran.raft.node.membership.rules.NodeReport;
import dev.trimaran.raft.node.membership.rules.Progress;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import dev.trimaran.raft.node.model.NewMember;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The requests of an operator. Each future completes once the list contains the change. */
final class MemberRequests {

  /**
   * How many check intervals a change waits for the first reports of the founders. In a cluster
   * that has just started, the reports race with the first request.
   */
  private static final int REPORT_WAITS = 10;

  private final MemberSettings settings;
  private final ReplicatedList replicated;
  private final LocalMember local;
  private final MemberLoop loop;
  private final Randomness randomness;

  MemberRequests(
      MemberSettings settings,
      ReplicatedList replicated,
      LocalMember local,
      MemberLoop loop,
      Randomness randomness) {
    this.settings = settings;
    this.replicated = replicated;
    this.local = local;
    this.loop = loop;
    this.randomness = randomness;
  }

  CompletableFuture<ClusterMember> add(NewMember member, @Nullable NodeId replaces) {
    return change(
            list -> {
              NodeId chosen = member.id();
              NodeId id = chosen == null ? unusedId(list) : chosen;
              return completedFuture(ListChanges.add(list, id, member, replaces));
            })
        .thenApply(list -> list.members().getLast());
  }

  CompletableFuture<MemberList> promote(NodeId id) {
    return change(list -> {
      ClusterMember learner = ListChanges.requireLearner(list, id);
      return local
          .probeReadiness(id)
          .thenApply(reports -> {
            NodeReport report = reports.get(id);
            if (report != null && report.caughtUp()) {
              return ListChanges.promote(list, id);
            }
            String waitsFor =
                new Progress(list, reports, settings.groupNames())
                    .joining(learner.withState(ClusterMember.State.JOINING));
            throw new MembershipException(
                Reason.NOT_CAUGHT_UP,
                learner.label()
                    + " has not caught up (it waits for "
                    + waitsFor
                    + "); promote it again later");
          });
    });
  }

  CompletableFuture<MemberList> remove(Set<NodeId> ids) {
    return change(list -> {
      MemberList next = ListChanges.remove(list, ids);
      if (next.voters().equals(list.voters())) {
        return completedFuture(next);
      }
      return local
          .probe(next.voters())
          .thenApply(reports -> {
            ListChanges.requireLiveMajority(list, next, reports, settings.groupNames());
            return next;
          });
    });
  }

  CompletableFuture<MemberList> update(NodeId id, List<String> addresses) {
    return change(list -> completedFuture(ListChanges.update(list, id, addresses)));
  }

  CompletableFuture<List<MemberStatus>> status(MemberList list) {
    Set<NodeId> members = new TreeSet<>(list.voters());
    members.addAll(list.learners());
    return local
        .probe(members)
        .thenApply(
            reports -> new Progress(list, reports, settings.groupNames()).statuses(local::gate));
  }

  private CompletableFuture<MemberList> change(
      Function<MemberList, CompletableFuture<MemberList>> transition) {
    return change(transition, REPORT_WAITS);
  }

  private CompletableFuture<MemberList> change(
      Function<MemberList, CompletableFuture<MemberList>> transition, int waitsLeft) {
    return replicated
        .changeAsync(transition)
        .exceptionallyCompose(failure ->
            waitsLeft > 0
                    && Futures.cause(failure) instanceof MembershipException rejected
                    && rejected.reason() == Reason.UPGRADE_PENDING
                ? loop.delay(settings.checkInterval())
                    .thenCompose(_ -> change(transition, waitsLeft - 1))
                : CompletableFuture.failedFuture(failure));
  }

  private NodeId unusedId(MemberList list) {
    while (true) {
      long value = randomness.nextLong();
      if (value != 0 && list.member(new NodeId(value)).isEmpty()) {
        return new NodeId(value);
      }
    }
  }
}
