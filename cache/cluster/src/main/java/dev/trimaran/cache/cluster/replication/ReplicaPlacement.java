package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message.Purpose;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the nodes that should hold a shard right now. The plan in the ownership table says where
 * replicas belong in the long run; this class adapts it to nodes that are down or full.
 *
 * <ol>
 *   <li>The planned nodes come first, if they are up and have not declined for lack of memory.
 *   <li>Open places go to nodes that are already in sync, because that moves no data.
 *   <li>The place of a node that was stopped on purpose stays open for the restart grace period.
 *       Otherwise each step of a rolling restart would copy that node's data twice.
 *   <li>Rule 3 does not apply if fewer than {@code min-copies} replicas would remain. Waiting would
 *       reject writes or, if no replica remained, take the keys offline.
 *   <li>The remaining places go to replacement replicas on nodes that have memory for them. A
 *       replacement that is already being built is preferred, so that its resync is not wasted.
 *   <li>If this node is stopping with the only in-sync replica and every node has declined, one of
 *       them must take the replica anyway.
 *   <li>A node that cannot write to its disk is treated like a node that is down.
 *   <li>If that leaves no node, the nodes that can still confirm replicated data keep their places,
 *       and take the data of a node that is stopping. Otherwise a problem that all disks share
 *       would also cost the redundancy in memory.
 * </ol>
 */
final class ReplicaPlacement {

  /**
   * @param wanted the members that should be in sync, the preferred primary first
   * @param candidates the members to ask for memory, including those that have declined before
   * @param shortfall why the plan cannot be met at the moment; empty if it can
   * @param lacksMemory whether the shortfall is caused by members that declined for lack of memory
   */
  record Choice(
      List<Member> wanted,
      Map<Member, Purpose> candidates,
      String shortfall,
      boolean lacksMemory) {}

  private final Peers peers;
  private final IntPredicate isDead;
  private final Admissions admissions;

  /** When this node first saw each stopping member in the table. */
  private final Map<Member, Long> stoppingSinceMs = new HashMap<>();

  /**
   * @param isDead tests whether gossip considers the incarnation with this run ID dead
   */
  ReplicaPlacement(Peers peers, IntPredicate isDead, Admissions admissions) {
    this.peers = peers;
    this.isDead = isDead;
    this.admissions = admissions;
  }

  void tableChanged() {
    stoppingSinceMs.keySet().removeIf(member -> !isStopping(peers, member));
    for (NodeEntry node : peers.table().nodes().values()) {
      if (node.state() == NodeEntry.State.STOPPING) {
        stoppingSinceMs.putIfAbsent(node.member(), peers.now());
      }
    }
  }

  Choice choose(Primary primary) {
    Draft draft = new Draft(primary);
    draft.place();
    if (draft.wanted.isEmpty() && !draft.unwritable.isEmpty()) { // Rule 8
      draft.acceptsUnwritable = true;
      draft.place();
    }
    if (draft.wanted.isEmpty() && !draft.declined.isEmpty() && isStopping(peers, peers.self())) {
      draft.wanted.add(draft.declined.getFirst());
      draft.candidates.put(draft.declined.getFirst(), Purpose.RESCUE);
    }
    return new Choice(draft.wanted, draft.candidates, draft.shortfall(), draft.lacksMemory());
  }

  /** A choice under construction. */
  private final class Draft {
    private final Primary primary;
    private final List<String> planned;
    private final List<Member> wanted = new ArrayList<>();
    private final List<Member> declined = new ArrayList<>();
    private final List<Member> awaited = new ArrayList<>();
    private final List<Member> unwritable = new ArrayList<>();
    private final Map<Member, Purpose> candidates = new LinkedHashMap<>();
    private boolean acceptsUnwritable;

    Draft(Primary primary) {
      this.primary = primary;
      planned = peers.table().planned(primary.shard());
    }

    /** Rules 1 to 5. */
    void place() {
      awaited.clear();
      for (String name : planned) {
        NodeEntry node = peers.table().nodes().get(name);
        if (node != null && isExpectedBack(node.member())) {
          awaited.add(node.member());
        } else if (node != null) {
          consider(node.member(), Purpose.PLANNED);
        }
      }
      int copies = peers.table().shape().copies();
      if (wanted.size() < copies) {
        fill(Stream.concat(Stream.of(peers.self()), primary.row().inSync().stream()), copies);
      }
      if (wanted.size() < needed()) {
        fill(replacements(primary, wanted), needed());
      }
    }

    private int needed() {
      int copies = peers.table().shape().copies();
      return Math.max(Math.min(peers.rules().minCopies(), copies), copies - awaited.size());
    }

    boolean lacksMemory() {
      return !declined.isEmpty()
          && (wanted.size() < needed()
              || declined.stream().anyMatch(member -> planned.contains(member.node())));
    }

    String shortfall() {
      if (lacksMemory()) {
        return "not enough memory on " + names(declined);
      }
      if (wanted.size() >= planned.size()) {
        return "";
      }
      if (!awaited.isEmpty()) {
        return "waiting for " + names(awaited) + " to restart";
      }
      return unwritable.isEmpty()
          ? "no other node is available"
          : names(unwritable) + " cannot write to disk";
    }

    /** Rules 7 and 8. */
    private boolean hasUsableDisk(Member member, Purpose purpose) {
      return switch (peers.diskOf(member)) {
        case WRITABLE -> true;
        case FULL -> false;
        case SNAPSHOT_FAILED, ALMOST_FULL ->
            acceptsUnwritable
                && (purpose == Purpose.PLANNED
                    || primary.row().inSync().contains(member)
                    || !isUp(peers, peers.self()));
      };
    }

    void fill(Stream<Member> members, int size) {
      for (Member member : members.toList()) {
        if (wanted.size() < size) {
          consider(member, Purpose.REPLACEMENT);
        }
      }
    }

    void consider(Member member, Purpose purpose) {
      if (!isUp(peers, member) || wanted.contains(member) || declined.contains(member)) {
        return;
      }
      if (!hasUsableDisk(member, purpose)) {
        unwritable.add(member);
        return;
      }
      (admissions.hasDeclined(primary.shard(), member) ? declined : wanted).add(member);
      if (!primary.row().inSync().contains(member)) {
        candidates.put(member, purpose);
      }
    }
  }

  private boolean isExpectedBack(Member member) {
    Long sinceMs = stoppingSinceMs.get(member);
    return sinceMs != null
        && peers.now() - sinceMs < peers.rules().restartGraceMs()
        && !peers.rules().has(ClusterBug.NO_RESTART_GRACE);
  }

  /** Returns all members, those in unused zones first, in an order specific to the shard. */
  private Stream<Member> replacements(Primary primary, List<Member> chosen) {
    Set<String> zones = new HashSet<>();
    chosen.forEach(member -> zones.add(requireNonNull(peers.of(member)).facts().zone()));
    return peers.all().stream()
        .filter(peer -> !isDead.test(peer.run()))
        .sorted(
            Comparator.comparing((Peer peer) -> primary.replica(peer.member()) == null)
                .thenComparing(peer -> zones.contains(peer.facts().zone()))
                .thenComparingLong(peer ->
                    RangeChecksums.mix(31L * primary.shard() + peer.member().node().hashCode()))
                .thenComparingInt(Peer::run))
        .map(Peer::member);
  }

  private static String names(List<Member> members) {
    return members.stream()
        .map(Member::node)
        .distinct()
        .sorted()
        .collect(Collectors.joining(" and "));
  }

  /** Returns whether a member is reachable and is neither stopping nor leaving. */
  static boolean isUp(Peers peers, Member member) {
    NodeEntry node = peers.table().running(member);
    Peer peer = peers.of(member);
    return node != null && node.state() == NodeEntry.State.ACTIVE && peer != null && !peer.isLost();
  }

  static boolean isStopping(Peers peers, Member member) {
    NodeEntry node = peers.table().running(member);
    return node != null && node.state() == NodeEntry.State.STOPPING;
  }
}
