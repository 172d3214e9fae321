package dev.trimaran.server.member;

import dev.trimaran.io.net.Inquiry;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds out which members are reachable. A node of release 0.2 does not answer {@link
 * Membership#status}, although it votes and replicates. It is instead recognized by its rejection
 * of an {@link Inquiry}.
 */
public final class MemberStatuses {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private MemberStatuses() {}

  /** Like {@link Membership#status}, but takes up to a second longer during an upgrade from 0.2. */
  public static CompletableFuture<List<MemberStatus>> of(Membership membership) {
    return membership
        .status()
        .thenCompose(statuses -> {
          // A member that has started may have been rolled back, as long as another has not
          // started.
          if (statuses.stream()
              .filter(MemberStatuses::isVoter)
              .allMatch(each -> each.member().hasStarted())) {
            return CompletableFuture.completedFuture(statuses);
          }
          var pending = statuses.stream().map(MemberStatuses::probe).toList();
          return CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new))
              .thenApply(unused -> pending.stream().map(CompletableFuture::join).toList());
        });
  }

  private static boolean isVoter(MemberStatus status) {
    return status.member().state() == ClusterMember.State.VOTER;
  }

  private static CompletableFuture<MemberStatus> probe(MemberStatus status) {
    if (status.reachable() || !isVoter(status)) {
      return CompletableFuture.completedFuture(status);
    }
    ClusterMember member = status.member();
    var running = new MemberStatus(member, true, status.waitsFor(), status.attributes());
    return CompletableFuture.supplyAsync(
            () ->
                member.addresses().stream().anyMatch(MemberStatuses::runsOldRelease)
                    ? running
                    : status,
            Thread::startVirtualThread)
        .completeOnTimeout(status, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Asks in clear text, because release 0.2 has no TLS between nodes. */
  private static boolean runsOldRelease(String address) {
    try {
      return Inquiry.ask(HostPort.parse("the member list", address).resolve(), "", TIMEOUT)
          .isEmpty();
    } catch (IOException | ConfigException e) {
      return false;
    }
  }
}
