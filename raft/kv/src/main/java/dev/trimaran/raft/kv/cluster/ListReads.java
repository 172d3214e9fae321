package dev.trimaran.raft.kv.cluster;

import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads the member list for a client that wants to change it. */
public final class ListReads {

  /** Shorter than the default timeout of etcdctl and of the CLI, so that they show the reason. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(3);

  private ListReads() {}

  /**
   * Reads the list linearizably before a change. A failure is a {@link MembershipException} that
   * explains why no change is possible at present.
   */
  public static CompletableFuture<MemberList> beforeChange(Membership membership) {
    return membership
        .read()
        .orTimeout(CHANGE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(failure -> {
          throw new MembershipException(
              Reason.UNAVAILABLE,
              "members cannot be changed, because this node reaches no majority of the voters;"
                  + " start the stopped members, or see trimaran server --recover if they are"
                  + " lost");
        });
  }
}
