package dev.trimaran.raft.kv.cluster;

import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads the member list on behalf of a client. During an upgrade from release 0.2.0, the list's
 * Raft group has no leader until a majority of the nodes has been upgraded. A client must then
 * learn about the upgrade rather than wait for a timeout.
 */
public final class ListReads {

  /** Shorter than the default timeout of etcdctl and of the CLI, so that they show the reason. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(3);

  /** How long a read waits for a group that may lack a leader only because of an upgrade. */
  private static final Duration UPGRADE_TIMEOUT = Duration.ofMillis(500);

  private ListReads() {}

  /**
   * Reads the list linearizably. During an upgrade the members cannot change, so the node's own
   * list is returned if the group does not respond.
   */
  public static CompletableFuture<MemberList> current(Membership membership) {
    return mayBeUpgrading(membership.list())
        ? within(UPGRADE_TIMEOUT, membership.read()).exceptionally(failure -> membership.list())
        : membership.read();
  }

  /**
   * Reads the list linearizably before a change. A failure is a {@link MembershipException} that
   * explains why no change is possible at present.
   */
  public static CompletableFuture<MemberList> beforeChange(Membership membership) {
    return within(CHANGE_TIMEOUT, membership.read())
        .exceptionally(failure -> {
          throw mayBeUpgrading(membership.list())
              ? new MembershipException(
                  Reason.UPGRADE_PENDING,
                  "members cannot be changed until every member has run release 0.3.0 or later;"
                      + " upgrade and start all members first")
              : new MembershipException(
                  Reason.UNAVAILABLE,
                  "members cannot be changed, because this node reaches no majority of the voters;"
                      + " start the stopped members, or see trimaran server --recover if they are"
                      + " lost");
        });
  }

  private static boolean mayBeUpgrading(MemberList list) {
    return !list.hasChanged() && !list.members().stream().allMatch(ClusterMember::hasStarted);
  }

  private static <T> CompletableFuture<T> within(Duration timeout, CompletableFuture<T> future) {
    return future.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }
}
