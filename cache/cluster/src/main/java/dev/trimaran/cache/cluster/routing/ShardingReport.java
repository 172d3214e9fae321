package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.store.keyspace.Databases;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One node's answer to the question of what sharding the cluster would do.
 *
 * @param observedMs the period that {@code uses} covers
 * @param otherDatabases the databases other than 0 in which the node has keys as the primary
 * @param shardBytes the size that each of 256 shards would have; empty unless the node is the
 *     primary
 */
public record ShardingReport(
    String node,
    long observedMs,
    List<Integer> otherDatabases,
    List<Long> shardBytes,
    Map<ShardingAudit.Use, Long> uses) {
  static ShardingReport of(Router router) {
    Databases databases = router.store.databases();
    boolean isPrimary = !router.slots().isSharded() && router.primaries.of(0) != null;
    return new ShardingReport(
        router.peers.self().node(),
        router.audit.observedMs(),
        IntStream.range(1, databases.count())
            .filter(number -> databases.database(number).size() > 0)
            .boxed()
            .toList(),
        isPrimary
            ? Arrays.stream(router.primaries.redundancy().measureAsSharded()).boxed().toList()
            : List.of(),
        router.audit.lastDay());
  }

  byte[] encode() {
    Wire out = new Wire().text(node).number(observedMs).number(otherDatabases.size());
    otherDatabases.forEach(out::number);
    out.number(shardBytes.size());
    shardBytes.forEach(out::number);
    uses.forEach((use, count) ->
        out.number(use.kind().ordinal()).text(use.command()).text(use.library()).number(count));
    return out.copy();
  }

  public static ShardingReport decode(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    String node = in.text();
    long observedMs = in.number();
    List<Integer> otherDatabases = Stream.generate(in::small).limit(in.small()).toList();
    List<Long> shardBytes = Stream.generate(in::number).limit(in.small()).toList();
    Map<ShardingAudit.Use, Long> uses = new LinkedHashMap<>();
    while (in.hasMore()) {
      uses.put(
          new ShardingAudit.Use(ShardingAudit.Kind.values()[in.small()], in.text(), in.text()),
          in.number());
    }
    return new ShardingReport(node, observedMs, otherDatabases, shardBytes, uses);
  }
}
