package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members a primary wants in its set, and takes one step towards that: it drops those
 * that fail, adds one that has caught up, hands its role over, or drops one that is too many.
 */
final class Steering {

  private final Peers peers;
  private final IntPredicate isDead;

  /**
   * @param isDead whether gossip takes a run for dead
   */
  Steering(Peers peers, IntPredicate isDead) {
    this.peers = peers;
    this.isDead = isDead;
  }

  /**
   * The members that should hold a virtual node now, the one that should be primary first: those of
   * the plan, and others in place of those that are away.
   */
  List<Member> wanted(Primary primary) {
    OwnershipTable table = peers.table();
    List<Member> wanted = new ArrayList<>();
    for (String name : table.planned(primary.vnode())) {
      RingNode node = table.nodes().get(name);
      if (node != null && isUp(node.member())) {
        wanted.add(node.member());
      }
    }
    int copies = table.shape().copies();
    if (wanted.size() < copies) {
      Stream.of(
              Stream.of(peers.self()),
              primary.row.inSync().stream(),
              others(primary.vnode(), wanted))
          .flatMap(members -> members)
          .distinct()
          .filter(member -> !wanted.contains(member) && isUp(member))
          .limit(copies - wanted.size())
          .toList()
          .forEach(wanted::add);
    }
    return wanted;
  }

  /** All members, those of other zones first, in an order that differs for each virtual node. */
  private Stream<Member> others(int vnode, List<Member> holders) {
    Set<String> zones = new HashSet<>();
    holders.forEach(member -> zones.add(requireNonNull(peers.of(member)).facts().zone()));
    return peers.all().stream()
        .filter(peer -> !isDead.test(peer.run()))
        .sorted(
            Comparator.comparing((Peer peer) -> zones.contains(peer.facts().zone()))
                .thenComparingLong(
                    peer -> RangeSums.mix(31L * vnode + peer.member().node().hashCode()))
                .thenComparingInt(Peer::run))
        .map(Peer::member);
  }

  private boolean isUp(Member member) {
    RingNode node = peers.table().running(member);
    Peer peer = peers.of(member);
    return node != null && node.state() == RingNode.State.ACTIVE && peer != null && !peer.isLost();
  }

  /**
   * The set that should follow the present one; null where it should stay.
   *
   * @param wanted as {@link #wanted} has returned it
   */
  @Nullable List<Member> nextSet(Primary primary, List<Member> wanted) {
    List<Member> set = primary.row.inSync();
    List<Member> sound = set.stream().filter(member -> !fails(primary, member)).toList();
    if (sound.size() < set.size()) {
      return sound;
    }
    for (Member member : wanted) {
      if (!set.contains(member) && isInStep(primary, member)) {
        return Stream.concat(set.stream(), Stream.of(member)).toList();
      }
    }
    List<Member> needed =
        set.stream().filter(member -> wanted.contains(member) || isSelf(member)).toList();
    boolean isComplete =
        wanted.size() >= peers.table().planned(primary.vnode()).size() && set.containsAll(wanted);
    return isComplete && needed.size() < set.size() && wanted.contains(peers.self())
        ? needed
        : null;
  }

  /** The member that should be primary in place of this node; null where there is none yet. */
  @Nullable Member heir(Primary primary, List<Member> wanted) {
    for (Member member : wanted) {
      if (isSelf(member)) {
        return null;
      }
      if (primary.row.inSync().contains(member) && isInStep(primary, member)) {
        return member;
      }
      if (isUp(peers.self())) {
        return null; // A node that stays waits for the first choice.
      }
    }
    return null;
  }

  private boolean isSelf(Member member) {
    return member.equals(peers.self());
  }

  private boolean fails(Primary primary, Member member) {
    if (isSelf(member)) {
      return false;
    }
    RingNode node = peers.table().running(member);
    Follower follower = primary.follower(member);
    return node == null
        || node.state() == RingNode.State.STOPPING
        || follower == null
        || follower.peer.isLost()
        || follower.state == Follower.State.BEHIND
        || isLate(follower);
  }

  private boolean isLate(Follower follower) {
    return peers.now() - Math.max(follower.soundMs, peers.pausedUntil())
        > peers.rules().timeoutMs();
  }

  private boolean isInStep(Primary primary, Member member) {
    Follower follower = primary.follower(member);
    return follower != null
        && follower.inStep
        && follower.matched >= primary.barrier
        && peers.now() - follower.soundMs <= 2 * peers.rules().heartbeatMs();
  }
}
