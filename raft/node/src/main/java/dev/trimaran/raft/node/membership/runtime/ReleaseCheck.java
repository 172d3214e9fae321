package dev.trimaran.raft.node.membership.runtime;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Finds running members of a release before 0.8.0. They answer a clock probe without a time. The
 * member list cannot show them: after a full stop, it names a member's old release until that
 * member has started, and it has the same number for 0.7.0 and 0.8.0.
 *
 * <p>A starting node refuses itself, so the old cluster keeps serving. A node that already serves
 * only logs an error, because one forgotten member must not stop an upgraded cluster.
 */
public final class ReleaseCheck {

  /** A probe is lost while the connection is being established, so a starting node repeats it. */
  private static final Duration START_INTERVAL = Duration.ofMillis(25);

  /** How long a starting node waits for a running member. Nodes connect within a second. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final MemberSettings settings;
  private final LocalMember local;
  private final MemberLoop loop;
  private final Supplier<MemberList> list;
  private final Set<NodeId> supported = new HashSet<>();
  private final Set<NodeId> logged = new HashSet<>();
  private final CompletableFuture<Void> mayStart = new CompletableFuture<>();

  ReleaseCheck(
      MemberSettings settings, LocalMember local, MemberLoop loop, Supplier<MemberList> list) {
    this.settings = settings;
    this.local = local;
    this.loop = loop;
    this.list = list;
  }

  /** Returns the error for an old member, given its name or address. */
  public static String describe(String member) {
    return "the member "
        + member
        + " runs a release before 0.8.0, which cannot share a cluster with this release."
        + " Stop all members before you start any of them with this release, or upgrade them to"
        + " 0.8.0 first; see docs/operations/upgrading.md";
  }

  /** See {@code Membership.checkReleases}. */
  CompletableFuture<Void> start(Set<NodeId> running) {
    loop.schedule(START_TIMEOUT, () -> mayStart.complete(null));
    supported.add(settings.self());
    probeMembers(running);
    return mayStart;
  }

  private void probeMembers(Set<NodeId> running) {
    if (supported.containsAll(running)) {
      mayStart.complete(null);
    }
    for (ClusterMember member : list.get().active()) {
      if (!supported.contains(member.id())
          && (mayStart.isDone() || running.contains(member.id()))) {
        var _ = local.reportsClock(member.id()).thenAccept(hasTime -> answered(member, hasTime));
      }
    }
    loop.schedule(mayStart.isDone() ? INTERVAL : START_INTERVAL, () -> probeMembers(running));
  }

  private void answered(ClusterMember member, boolean hasTime) {
    if (hasTime) {
      supported.add(member.id());
    } else if (!mayStart.isDone()) {
      mayStart.completeExceptionally(new IOException(describe(member.label())));
    } else if (!mayStart.isCompletedExceptionally() && logged.add(member.id())) {
      settings.logger().error("{}", describe(member.label()));
    }
  }
}
