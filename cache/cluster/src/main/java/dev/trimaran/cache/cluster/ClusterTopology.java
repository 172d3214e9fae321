package dev.trimaran.cache.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Address;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.core.model.Slots;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cluster as Redis Cluster clients see it. {@code CLUSTER SLOTS}, {@code SHARDS} and {@code
 * NODES} all print this one model, so they cannot disagree.
 *
 * <p>In Redis Cluster, a node is either a master or a replica of one master. A Trimaran node is
 * usually the primary of some shards and a replica of others, so roles are mapped as follows.
 *
 * <ol>
 *   <li>A node that is the primary of any slot is a master, and is never listed as a replica.
 *       Otherwise redis-py misses masters when it sends a command to all of them.
 *   <li>If one node is the primary of all slots, as in an unsharded cluster, every other available
 *       node is its replica, whether or not it stores the data. Clients such as redis-py and
 *       Redisson remember only the nodes that are listed, and could not find the next primary
 *       otherwise. These nodes forward the reads of {@code READONLY} connections to the primary.
 *   <li>In any other cluster, an available node without slots is a master without slots, like a
 *       Redis node that has just joined. As a replica, it would have to hide the other masters'
 *       keys.
 *   <li>Every slot has a master, even while its primary is down, and no master is marked as failed.
 *       Otherwise clients such as Redisson refuse to start.
 *   <li>An unavailable node without slots is not listed, so that clients do not read from it. A
 *       node always lists itself, because Lettuce looks for the {@code myself} flag.
 * </ol>
 *
 * @param ranges all slots, in order
 * @param redisShards one entry for each master
 */
record ClusterTopology(List<SlotRange> ranges, List<RedisShard> redisShards) {

  /** Consecutive slots with the same master. Both bounds are inclusive. */
  record SlotRange(int first, int last, Endpoint master) {}

  /** What Redis calls a shard: a master with its slots and replicas. */
  record RedisShard(Endpoint master, List<SlotRange> ranges, List<Endpoint> replicas) {

    /** Returns the master, followed by the replicas. */
    List<Endpoint> nodes() {
      return Stream.concat(Stream.of(master), replicas.stream()).toList();
    }
  }

  /**
   * A node as clients see it.
   *
   * @param id 40 hexadecimal digits that do not change when the node restarts
   * @param configEpoch the node's incarnation number, which is unique as Redis's epochs are
   */
  record Endpoint(String id, String host, int port, String busPort, int configEpoch) {

    static Endpoint of(NodeEntry node) {
      NodeFacts facts = node.facts();
      Address address = Address.parse(facts.cluster());
      return new Endpoint(
          idOf(facts), address.host(), address.port(), portOf(facts.bus()), node.run());
    }

    static String idOf(NodeFacts node) {
      byte[] name = node.name().getBytes(UTF_8);
      return Digests.sha1Hex(name, 0, name.length);
    }

    private static String portOf(String address) {
      return address.substring(address.lastIndexOf(':') + 1);
    }
  }

  /**
   * Builds the topology from a table that has at least one node.
   *
   * @param self the name of the node that answers
   * @param isReachable whether another node appears to be running
   */
  static ClusterTopology of(OwnershipTable table, String self, Predicate<NodeEntry> isReachable) {
    Map<String, Endpoint> endpoints = new LinkedHashMap<>();
    table.nodes().forEach((name, node) -> endpoints.put(name, Endpoint.of(node)));
    List<SlotRange> ranges = ranges(table, endpoints);
    Map<Endpoint, List<SlotRange>> byMaster = new LinkedHashMap<>();
    ranges.forEach(
        range -> byMaster.computeIfAbsent(range.master(), _ -> new ArrayList<>()).add(range));
    List<Endpoint> withoutSlots =
        table.nodes().values().stream()
            .filter(node ->
                node.name().equals(self)
                    || (node.state() == NodeEntry.State.ACTIVE && isReachable.test(node)))
            .map(node -> endpoints.get(node.name()))
            .filter(node -> !byMaster.containsKey(node))
            .toList();
    List<RedisShard> redisShards = new ArrayList<>();
    if (byMaster.size() == 1) {
      redisShards.add(new RedisShard(ranges.getFirst().master(), ranges, withoutSlots));
    } else {
      byMaster.forEach((master, own) -> redisShards.add(new RedisShard(master, own, List.of())));
      withoutSlots.forEach(node -> redisShards.add(new RedisShard(node, List.of(), List.of())));
    }
    ClusterTopology topology = new ClusterTopology(ranges, redisShards);
    topology.check();
    return topology;
  }

  private static List<SlotRange> ranges(OwnershipTable table, Map<String, Endpoint> endpoints) {
    Slots slots = table.shape().slots();
    Endpoint placeholder = endpoints.values().iterator().next(); // Rule 4.
    List<SlotRange> ranges = new ArrayList<>();
    for (int shard = 0; shard < slots.shards(); shard++) {
      Endpoint master = endpoints.getOrDefault(table.row(shard).primary().node(), placeholder);
      boolean continues = !ranges.isEmpty() && ranges.getLast().master().equals(master);
      int first = continues ? ranges.removeLast().first() : slots.firstSlot(shard);
      ranges.add(new SlotRange(first, slots.lastSlot(shard), master));
    }
    return ranges;
  }

  /** Returns the nodes that serve a range: its master, followed by the replicas. */
  List<Endpoint> nodes(SlotRange range) {
    return redisShards.size() == 1 ? redisShards.getFirst().nodes() : List.of(range.master());
  }

  /** Returns all listed nodes. */
  List<Endpoint> nodes() {
    return redisShards.stream().flatMap(shard -> shard.nodes().stream()).toList();
  }

  private void check() {
    int next = 0;
    for (SlotRange range : ranges) {
      Checks.that(range.first() == next, "slot ranges have no gaps or overlaps");
      next = range.last() + 1;
    }
    Checks.that(next == Slots.COUNT, "every slot has a master");
    List<Endpoint> nodes = nodes();
    Checks.that(nodes.stream().distinct().count() == nodes.size(), "each node has only one role");
  }
}
