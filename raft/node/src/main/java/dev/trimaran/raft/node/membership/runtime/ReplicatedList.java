package dev.trimaran.raft.node.membership.runtime;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.trimaran.raft.node.membership.rules.ListChanges;
import dev.trimaran.raft.node.membership.rules.ListState;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads and changes the list through its Raft group. All futures complete on the loop. */
final class ReplicatedList {

  /** Every conflict means that another change succeeded, and each member makes only a few. */
  private static final int MAX_ATTEMPTS = 100;

  private final ListState state;
  private final LocalGroups groups;
  private final MemberLoop loop;
  private final MemberList atStart;

  /**
   * Creates the list.
   *
   * @param atStart the newest list that this node knew when it started
   */
  ReplicatedList(ListState state, LocalGroups groups, MemberLoop loop, MemberList atStart) {
    this.state = state;
    this.groups = groups;
    this.loop = loop;
    this.atStart = atStart;
  }

  /**
   * Reads the list linearizably. This node's own list can be newer than the result only at the
   * founding or after a recovery. It is then stored first, so that no caller ever acts on the list
   * from before a recovery.
   */
  CompletableFuture<MemberList> read() {
    return loop.resume(groups.readList())
        .thenCompose(_ -> {
          MemberList list = state.list();
          if (list != null && list.version() >= atStart.version()) {
            return completedFuture(list);
          }
          byte[] command = ListState.command(list, ListChanges.impose(list, atStart));
          return loop.resume(groups.proposeToList(command)).thenCompose(_ -> read());
        });
  }

  /** Applies a transition to the latest list, and returns the resulting list. */
  CompletableFuture<MemberList> change(UnaryOperator<MemberList> transition) {
    return changeAsync(list -> completedFuture(transition.apply(list)));
  }

  /**
   * Applies a transition that needs answers from other nodes. If the list changes in the meantime,
   * the transition runs again, with all of its checks.
   */
  CompletableFuture<MemberList> changeAsync(
      Function<MemberList, CompletableFuture<MemberList>> transition) {
    return attempt(transition, MAX_ATTEMPTS);
  }

  private CompletableFuture<MemberList> attempt(
      Function<MemberList, CompletableFuture<MemberList>> transition, int attemptsLeft) {
    if (attemptsLeft == 0) {
      return CompletableFuture.failedFuture(
          new MembershipException(
              Reason.UNAVAILABLE, "the member list kept changing during the request; try again"));
    }
    return read()
        .thenCompose(seen ->
            transition
                .apply(seen)
                .thenCompose(next ->
                    store(seen, next)
                        .thenCompose(stored ->
                            stored
                                ? completedFuture(next)
                                : attempt(transition, attemptsLeft - 1))));
  }

  private CompletableFuture<Boolean> store(MemberList seen, MemberList next) {
    return next.version() == seen.version()
        ? completedFuture(true)
        : loop.resume(groups.proposeToList(ListState.command(seen, next)));
  }
}
