package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.table.Member;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next step from a shard's current in-sync replica set toward the members that {@link
 * ReplicaPlacement} wants. The first rule that applies wins.
 *
 * <ol>
 *   <li>Remove members that have failed, lag behind or need their memory back. Writes would
 *       otherwise wait for them. A member that needs a resync counts as failed, because every
 *       member of the set must be complete. So does a member with a full disk, unless every disk is
 *       full.
 *   <li>Remove members that are stopping. If the set would fall below {@code min-copies}, they stay
 *       until their replacement is in sync, so that no write is rejected in between.
 *   <li>Add one wanted member that has caught up.
 *   <li>Remove surplus members, but only when all wanted members are in sync and saved, so that a
 *       move never reduces redundancy. A member that cannot write is removed even if nobody
 *       replaces it, because its files are about to fall behind.
 *   <li>Hand the primary role over to the preferred member. A primary that is stopping or leaving
 *       takes any wanted member that is in sync. Otherwise it waits for the preferred member, so
 *       that clients are redirected only once.
 *   <li>A primary that cannot write hands over to any wanted member that can, after a short delay.
 * </ol>
 *
 * <p>Rules 3 and 5 wait while a member is <i>warming up</i>: it has just joined, and this node is
 * still resyncing other shards to it. Requests that depended on that member would queue behind the
 * resyncs, in a JVM that has not compiled its code yet. A step never waits if it restores
 * redundancy, or if this node is stopping, leaving or unable to write.
 */
final class InSyncPolicy {

  /**
   * Nodes check their free space once per second, and often share a disk. If it has filled up for
   * all of them, a handover would not help, and would stop reads if the table cannot record it.
   */
  static final long DISK_HANDOVER_DELAY_MS = 1500;

  /** Limits the warm-up, in failure timeouts, so that a slow resync cannot hold up other moves. */
  private static final int MAX_WARM_UP_TIMEOUTS = 5;

  private final Peers peers;
  private final Admissions admissions;

  InSyncPolicy(Peers peers, Admissions admissions) {
    this.peers = peers;
    this.admissions = admissions;
  }

  /**
   * Returns the next in-sync replica set under rules 1 to 4, or null if the set should stay as it
   * is.
   */
  @Nullable List<Member> nextSet(Primary primary, List<Member> wanted) {
    List<Member> set = primary.row().inSync();
    if (isSettled(primary, wanted)) {
      return null;
    }
    List<Member> healthy =
        set.stream()
            .filter(member -> isSelf(member) || !hasFailed(primary, member, wanted))
            .toList();
    List<Member> staying =
        healthy.stream()
            .filter(member -> isSelf(member) || !ReplicaPlacement.isStopping(peers, member))
            .toList();
    boolean awaitsReplacement =
        staying.size() < peers.rules().minCopies() && !set.containsAll(wanted);
    List<Member> kept = awaitsReplacement ? healthy : staying;
    if (kept.size() < set.size()) {
      return kept;
    }
    boolean isRedundant =
        staying.size() >= wanted.size() && staying.stream().allMatch(this::isWritable);
    for (Member member : wanted) {
      if (!set.contains(member)
          && isCaughtUp(primary, member)
          && !(isRedundant && awaitsWarmUp(primary, member))) {
        return Stream.concat(set.stream(), Stream.of(member)).toList();
      }
    }
    if (!set.containsAll(wanted) || !wanted.contains(peers.self())) {
      return null;
    }
    boolean isComplete =
        wanted.size() >= peers.table().planned(primary.shard()).size()
            && !ReplicaSaves.isAnyUnsaved(peers, wanted);
    List<Member> needed =
        set.stream()
            .filter(member -> wanted.contains(member) || (!isComplete && isWritable(member)))
            .toList();
    return needed.size() < set.size() ? needed : null;
  }

  /**
   * Returns the member that should become the primary under rules 5 and 6, or null if there is
   * none.
   */
  @Nullable Member successor(Primary primary, List<Member> wanted) {
    if (!isWritable(peers.self()) && ReplicaPlacement.isUp(peers, peers.self())) {
      boolean isDue =
          requireNonNull(peers.of(peers.self())).unwritableMs() >= DISK_HANDOVER_DELAY_MS;
      return wanted.stream()
          .filter(member -> isDue && isWritable(member) && canTakeOver(primary, member))
          .findFirst()
          .orElse(null);
    }
    for (Member member : wanted) {
      if (isSelf(member)) {
        return null;
      }
      if (canTakeOver(primary, member) && !awaitsWarmUp(primary, member)) {
        return member;
      }
      if (ReplicaPlacement.isUp(peers, peers.self())) {
        return null;
      }
    }
    return null;
  }

  /**
   * Returns whether exactly the wanted members are in sync and healthy, which is the usual case.
   */
  private boolean isSettled(Primary primary, List<Member> wanted) {
    List<Member> set = primary.row().inSync();
    for (Member member : set) {
      if (!wanted.contains(member) || (!isSelf(member) && hasFailed(primary, member, wanted))) {
        return false;
      }
    }
    return set.size() == wanted.size();
  }

  private boolean awaitsWarmUp(Primary primary, Member member) {
    PeerStream stream = requireNonNull(primary.replica(member)).stream();
    return stream.hasResyncs
        && peers.now() - stream.startedMs < MAX_WARM_UP_TIMEOUTS * peers.rules().timeoutMs()
        && ReplicaPlacement.isUp(peers, peers.self());
  }

  private boolean canTakeOver(Primary primary, Member member) {
    return primary.row().inSync().contains(member) && isCaughtUp(primary, member);
  }

  private boolean isWritable(Member member) {
    return peers.diskOf(member) == DiskState.WRITABLE;
  }

  private boolean isSelf(Member member) {
    return member.equals(peers.self());
  }

  private boolean hasFailed(Primary primary, Member member, List<Member> wanted) {
    ReplicaProgress replica = primary.replica(member);
    return peers.table().running(member) == null
        || replica == null
        || replica.peer().isLost()
        || replica.state() == ReplicaProgress.State.BEHIND
        || isLagging(replica)
        || (replica.peer().disk() == DiskState.FULL && !wanted.isEmpty())
        || (admissions.hasDeclined(primary.shard(), member) && !wanted.contains(member));
  }

  /** The time during which this node itself was paused does not count against a replica. */
  private boolean isLagging(ReplicaProgress replica) {
    return peers.now() - Math.max(replica.healthyMs(), peers.pausedUntil())
        > peers.rules().timeoutMs();
  }

  private boolean isCaughtUp(Primary primary, Member member) {
    ReplicaProgress replica = primary.replica(member);
    return replica != null
        && replica.isCaughtUp()
        && replica.matched() >= primary.barrier()
        && peers.now() - replica.healthyMs() <= 2 * peers.rules().heartbeatMs();
  }
}
