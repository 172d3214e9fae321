package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.replication.Replica;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.commands.dump.ValueSlices;
import dev.trimaran.cache.core.commands.hash.HashValue;
import dev.trimaran.cache.core.commands.list.ListValue;
import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/** The properties that must hold in every simulated cluster, whatever its faults are. */
final class Invariants {

  private record Epoch(int shard, int number) {}

  private final SimulatedCluster cluster;
  private final Map<Epoch, Member> served = new HashMap<>();

  /** For each node, the last incarnation that may have lost acknowledged writes from its disk. */
  private final Map<String, Integer> lostWrites = new HashMap<>();

  private long maxQueuedBytes = Long.MAX_VALUE;
  private String largestValue = "";

  Invariants(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** From now on, checks how many bytes a node queues for a replica. */
  void limitQueues(long maxBytes, String value) {
    maxQueuedBytes = maxBytes;
    largestValue = value;
  }

  /** Records that a node's files may lack writes that the node has acknowledged. */
  void mayHaveLostWrites(String name) {
    NodeEntry node = cluster.table.now.nodes().get(name);
    if (node != null) {
      lostWrites.put(name, node.run());
    }
  }

  /** Checks each failover, and records the shards that are allowed to have lost writes. */
  void tableChanged(OwnershipTable before, OwnershipTable next) {
    next.nodes().values().stream()
        .filter(node -> node.state() == NodeEntry.State.LOST)
        .forEach(node -> mayHaveLostWrites(node.name()));
    for (int shard = 0; shard < before.rows().size() && before.id() != 0; shard++) {
      Row row = before.row(shard);
      if (next.row(shard).epoch() > row.epoch()) {
        if (row.inSync().stream().filter(this::hasLostWrites).count() >= Row.quorum(row.inSync())) {
          cluster.mayHaveLostWritesNanos.put(shard, cluster.simulation.nowNanos());
        }
        checkOnlyCopy(shard, row, next);
      }
    }
    Long lostNanos = cluster.mayHaveLostWritesNanos.get(0);
    for (int shard = before.rows().size();
        shard < next.rows().size() && lostNanos != null;
        shard++) {
      cluster.mayHaveLostWritesNanos.put(
          shard, lostNanos); // The keys of shard 0 have been divided.
    }
  }

  private static int shards(SimulatedCache cache) {
    return cache.store.shards().slots().shards();
  }

  private boolean hasLostWrites(Member member) {
    return member.run() <= lostWrites.getOrDefault(member.node(), -1)
        || (!cluster.shape.logs() && !isRunning(member));
  }

  private boolean isRunning(Member member) {
    SimulatedCache cache = cluster.running.get(member.node());
    return cache != null && cache.node.view().self().equals(member);
  }

  /** A shard must not open empty while a stopped node has it in its log. */
  private void checkOnlyCopy(int shard, Row before, OwnershipTable next) {
    Member primary = next.row(shard).primary();
    if (!cluster.shape.logs()
        || !isRunning(primary)
        || shard >= shards(cluster.cache(primary.node()))
        || cluster.cache(primary.node()).node.replicaStore().of(shard).isComplete()) {
      return;
    }
    for (Member member : before.inSync()) {
      if (next.running(member) != null && !isRunning(member) && !hasLostWrites(member)) {
        throw new AssertionError(
            "the only copy is never given up without `ring remove --lost`, but shard "
                + shard
                + " opens empty while it is on the disk of "
                + member);
      }
    }
  }

  /** Called after each iteration of a node's event loop. */
  void polled(SimulatedCache cache) {
    Member self = cache.node.view().self();
    for (int shard = 0; shard < shards(cache); shard++) {
      Primary primary = cache.node.primaries().of(shard);
      if (primary != null && primary.serves()) {
        Member first = served.putIfAbsent(new Epoch(shard, primary.epoch()), self);
        Checks.that(first == null || first.equals(self), "one primary acknowledges in an epoch");
      }
    }
    Checks.that(
        cluster.expectsChangedMemory || cache.node.replicaStore().counts().alarms() == 0,
        "no replica fails an effect, or differs from its primary");
    checkQueues(cache);
  }

  private void checkQueues(SimulatedCache cache) {
    long burstBytes = cache.bus().takeMaxBurstBytes();
    if (burstBytes > maxQueuedBytes / 16) {
      long unacknowledged =
          cache.node.view().numbers().getOrDefault("ring_unacknowledged_bytes", 0L);
      int peers = cluster.table.now.nodes().size() - 1;
      assertThat(Math.max(burstBytes, unacknowledged / peers))
          .as("%s is sent in bounded slices; bytes queued by %s", largestValue, cache.name)
          .isLessThanOrEqualTo(maxQueuedBytes);
    }
  }

  /** Checks that complete replicas at the same version have the same entries. */
  void checkReplicas() {
    cluster.running.values().stream()
        .collect(Collectors.groupingBy(Invariants::shards))
        .forEach(this::checkReplicas);
  }

  /** During a conversion, the nodes have different numbers of shards. */
  private void checkReplicas(int shards, List<SimulatedCache> caches) {
    for (int shard = 0; shard < shards; shard++) {
      Map<Long, SimulatedCache> firstAtVersion = new HashMap<>();
      for (SimulatedCache cache : caches) {
        Replica replica = cache.node.replicaStore().of(shard);
        SimulatedCache first =
            replica.isComplete() ? firstAtVersion.putIfAbsent(replica.last(), cache) : null;
        if (first != null) {
          compare(shard, first, cache);
        }
      }
    }
  }

  private void compare(int shard, SimulatedCache one, SimulatedCache other) {
    SortedSet<String> ours = entries(one.store, shard);
    SortedSet<String> theirs = entries(other.store, shard);
    if (!ours.equals(theirs)) {
      List<String> common = ours.stream().filter(theirs::contains).toList();
      common.forEach(ours::remove);
      common.forEach(theirs::remove);
      throw new AssertionError(
          "replicas at the same version are equal, but in shard %s, %s has %s and %s has %s"
              .formatted(shard, one.name, ours, other.name, theirs));
    }
  }

  private SortedSet<String> entries(Store store, int shard) {
    boolean isSharded = store.shards().slots().isSharded();
    SortedSet<String> all = new TreeSet<>();
    for (int database = 0; database < 2; database++) {
      Keyspace keys = store.database(database);
      long cursor = isSharded ? ShardStore.firstCursor(shard) : 0;
      do {
        cursor = keys.scanAll(cursor, 1000, place -> all.add(entry(keys, place)));
      } while (cursor != 0 && (!isSharded || ShardStore.shardOfCursor(cursor) == shard));
    }
    return all;
  }

  private static String entry(Keyspace keys, long place) {
    String key =
        new String(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place), ISO_8859_1);
    return keys.number()
        + " "
        + key
        + " "
        + Version.text(keys.version(place))
        + " "
        + keys.expiryTime(place)
        + " "
        + fingerprint(keys, place);
  }

  /** Returns a checksum of a value, including consumer groups and the TTLs of hash fields. */
  private static long fingerprint(Keyspace keys, long place) {
    View view = new View();
    if (keys.type(place) == ValueType.STRING) {
      return checksum(view.of(keys.array(place), keys.offset(place), keys.length(place)));
    }
    long[] sum = {0};
    switch (keys.collection(place)) {
      case ListValue list -> list.forEach(element -> sum[0] = 31 * sum[0] + checksum(element));
      case SetValue set -> set.forEach((member, value) -> sum[0] += checksum(member));
      case SortedSetValue set ->
          set.members()
              .forEach((member, score) ->
                  sum[0] += checksum(member) * (2L * Double.hashCode(score) + 1));
      case HashValue hash ->
          hash.forEach((field, value) ->
              sum[0] += checksum(field) * (2 * (checksum(value) + hash.expiryTime(field)) + 1));
      default -> {
        // Unlike a stream's DUMP payload, its slices do not depend on its layout in memory.
        Wire requests = new Wire();
        for (ValueSlices slices = new ValueSlices(keys, place); !slices.isDone(); ) {
          slices.write(keys, place, requests);
        }
        return checksum(view.of(requests.array(), 0, requests.length()));
      }
    }
    return sum[0];
  }

  private static long checksum(View bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), bytes.offset(), bytes.length());
    return crc.getValue() + 1;
  }
}
