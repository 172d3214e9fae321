package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.core.store.ShardStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Restores redundancy without costing keys, and reports where that is not possible.
 *
 * <pre>{@code
 * primary: ReplicaPlacement --> Admissions --ReplicaRequests--> ReplicaBudget :receiver
 *                                   ^--------ReplicaDecisions--------+
 * }</pre>
 */
public final class Redundancy {

  /** The log reports under-replication at most once in this many failure timeouts. */
  private static final int LOG_INTERVAL_TIMEOUTS = 5;

  private final Peers peers;
  private final ShardStore store;
  private final Notices notices;
  private final ReplicaSizes sizes;
  private final Admissions admissions;
  private final ReplicaPlacement placement;
  private final ReplicaBudget budget;

  /** Why each shard whose primary is this node lacks a planned replica. */
  private final SortedMap<Integer, ReplicaPlacement.Choice> shortfalls = new TreeMap<>();

  private String logged = "";
  private long logCheckedMs;
  private long seenCapacity;
  private boolean seenMayEvict;

  /** Whether the node has loaded its files, so that its memory usage is meaningful. */
  private boolean isStarted;

  Redundancy(Peers peers, ReplicaStore replicaStore, IntPredicate isDead, Notices notices) {
    this.peers = peers;
    this.notices = notices;
    store = replicaStore.store;
    sizes = new ReplicaSizes(store);
    admissions = new Admissions(peers, store, sizes);
    placement = new ReplicaPlacement(peers, isDead, admissions);
    budget = new ReplicaBudget(peers, replicaStore, sizes, notices);
    seenCapacity = store.capacityBytes();
    seenMayEvict = store.mayEvict();
  }

  /**
   * Describes why shards whose primary is this node lack a planned replica, for example "shards
   * 0-3: waiting for n3 to restart". Returns an empty string if none does.
   */
  public String underReplicationReasons() {
    Map<String, List<Integer>> byReason = new LinkedHashMap<>();
    shortfalls.forEach((shard, choice) ->
        byReason.computeIfAbsent(choice.shortfall(), _ -> new ArrayList<>()).add(shard));
    return byReason.entrySet().stream()
        .map(each -> "shards " + Notices.ranges(each.getValue()) + ": " + each.getKey())
        .collect(Collectors.joining("; "));
  }

  /** Returns whether this node has declined a replica of the shard for lack of memory. */
  public boolean hasNoRoomFor(int shard) {
    return budget.hasNoRoomFor(shard);
  }

  /** Measures how much of this node's memory each shard occupies, in bytes. */
  public long[] measureShards() {
    return sizes.measure();
  }

  /** Estimates the size of each shard that an unsharded cluster would have, in bytes. */
  public long[] measureAsSharded() {
    return sizes.measureAsSharded();
  }

  /** Answers a primary that wants to create replicas on this node. */
  public void requested(Peer from, Message.ReplicaRequests requests) {
    if (isStarted) {
      budget.requested(from, requests);
    }
  }

  Admissions admissions() {
    return admissions;
  }

  /** Returns the members that should be in sync, and asks the new ones for memory. */
  List<Member> wanted(Primary primary) {
    ReplicaPlacement.Choice choice = placement.choose(primary);
    admissions.request(primary.shard(), choice.candidates());
    if (choice.shortfall().isEmpty()) {
      shortfalls.remove(primary.shard());
    } else {
      shortfalls.put(primary.shard(), choice);
    }
    return choice.wanted();
  }

  /** This node is no longer the primary of a shard. */
  void forget(int shard) {
    admissions.forget(shard);
    shortfalls.remove(shard);
  }

  void tableChanged() {
    isStarted = true;
    placement.tableChanged();
    budget.tableChanged();
  }

  /**
   * Returns whether the memory limit was raised, or eviction was enabled, since the last call. If
   * so, notifies the other nodes, which may be rejecting writes on behalf of this node.
   */
  boolean pollLimitRaised() {
    boolean isRaised = store.capacityBytes() > seenCapacity || (store.mayEvict() && !seenMayEvict);
    seenCapacity = store.capacityBytes();
    seenMayEvict = store.mayEvict();
    if (isRaised) {
      budget.limitRaised();
      for (Peer peer : peers.all()) {
        if (!peer.isSelf()) {
          peer.send(new Message.LimitRaised());
        }
      }
    }
    return isRaised;
  }

  void tick() {
    budget.tick();
    if (peers.now() - logCheckedMs >= LOG_INTERVAL_TIMEOUTS * peers.rules().timeoutMs()) {
      logCheckedMs = peers.now();
      log(underReplicationReasons());
    }
  }

  boolean isSettled() {
    return shortfalls.isEmpty() && !budget.hasDroppable();
  }

  private void log(String reasons) {
    if (reasons.equals(logged)) {
      return;
    }
    logged = reasons;
    if (reasons.isEmpty()) {
      notices.info("no shard of this primary is waiting for a node or for memory any more");
    } else if (shortfalls.values().stream().noneMatch(ReplicaPlacement.Choice::lacksMemory)) {
      notices.info("replicas are missing for " + reasons);
    } else {
      notices.warn(
          "replicas cannot be created for "
              + reasons
              + "; raise maxmemory, add a node, or start the nodes that are down");
    }
  }
}
