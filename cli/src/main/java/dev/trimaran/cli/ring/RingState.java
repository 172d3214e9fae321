package dev.trimaran.cli.ring;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.cache.RingHealth;
import dev.trimaran.client.cache.RingReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of the cache cluster (the ring) as seen by one node, parsed from the reply to {@code
 * RING SHOW}. A shard covers a range of hash slots.
 */
record RingState(RingReply reply) {

  static final int SLOTS = 16_384;

  /** An inclusive range of consecutive slots that have the same primary and replicas. */
  record Range(int firstSlot, int lastSlot, String primary, List<String> replicas) {}

  static RingState fetch(CacheOptions connection) {
    return new RingState(connection.connect().ring(List.of("SHOW")));
  }

  List<RingReply> nodes() {
    return reply.parts("nodes");
  }

  Optional<RingReply> node(String name) {
    return nodes().stream().filter(node -> node.text("name").equals(name)).findFirst();
  }

  List<RingReply> shards() {
    return reply.parts("vnodes");
  }

  static boolean isAlive(RingReply node) {
    return node.text("health").equals("alive");
  }

  /** Returns the in-sync replicas of a shard, excluding its primary. */
  static List<String> replicas(RingReply shard) {
    return shard.texts("in_sync").stream()
        .filter(name -> !name.equals(shard.text("primary")))
        .sorted()
        .toList();
  }

  /** Returns a warning if the node that replied may have missed failovers. */
  Optional<String> minorityWarning() {
    List<RingReply> voters = nodes().stream().filter(node -> node.number("voter") == 1).toList();
    long alive = voters.stream().filter(RingState::isAlive).count();
    String warning =
        "warning: this may be out of date, because %s reaches only %s of %s voters; ask another node";
    return 2 * alive > voters.size()
        ? Optional.empty()
        : Optional.of(warning.formatted(reply.text("self"), alive, voters.size()));
  }

  RingHealth health() {
    return new RingHealth(
        nodes().size(),
        nodes().stream().filter(RingState::isAlive).count(),
        reply.list("vnodes").size(),
        reply.number("copies"),
        reply.list("unavailable").size(),
        reply.list("degraded").size(),
        reply.list("moving").size(),
        reply.texts("waiting"));
  }

  List<Range> ranges() {
    List<RingReply> shards = shards();
    List<Range> ranges = new ArrayList<>();
    for (int shard = 0; shard < shards.size(); shard++) {
      int width = SLOTS / shards.size();
      String primary = shards.get(shard).text("primary");
      List<String> replicas = replicas(shards.get(shard));
      boolean extendsPrevious =
          shard > 0
              && ranges.getLast().primary().equals(primary)
              && ranges.getLast().replicas().equals(replicas);
      int first = extendsPrevious ? ranges.removeLast().firstSlot() : shard * width;
      ranges.add(new Range(first, (shard + 1) * width - 1, primary, replicas));
    }
    return ranges;
  }

  /** Returns the reply and its slot ranges for JSON and YAML output. */
  Map<String, Object> data() {
    List<Map<String, Object>> ranges = new ArrayList<>();
    for (Range range : ranges()) {
      Map<String, Object> each = new LinkedHashMap<>();
      each.put("first_slot", range.firstSlot());
      each.put("last_slot", range.lastSlot());
      each.put("primary", range.primary());
      each.put("copies", range.replicas());
      ranges.add(each);
    }
    Map<String, Object> data = new LinkedHashMap<>(reply.data());
    data.put("ranges", ranges);
    return data;
  }
}
