package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.testsupport.Seeds;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Resyncs and snapshots of values that take many slices. */
@Tag("slow")
final class LargeValuesTest {

  /** At this rate, a resync of a megabyte takes several batches. */
  private static final long BYTES_PER_SECOND = 4 << 20;

  private static final String PAD = "local pad = string.rep('x', 2000) ";

  private static final String LIST =
      PAD + "for i = 1, 500 do redis.call('RPUSH', 'l', i .. pad) end";

  private static final String OTHER_TYPES =
      PAD
          + """
          for i = 1, 200 do
            redis.call('RPUSH', 'l2', i, pad)
            redis.call('SADD', 'set', i .. pad, i)
            redis.call('ZADD', 'z', i % 50 == 0 and '-inf' or i / 7, i .. pad)
            redis.call('HSET', 'h', i, pad, 'kept' .. i, i)
            redis.call('HPEXPIRE', 'h', i % 2 == 0 and 900000 or 20 * i, 'FIELDS', 1, i)
            redis.call('XADD', 's', i .. '-1', 'f', pad, 'n', i)
          end
          redis.call('PEXPIRE', 'z', 900000)
          redis.call('XGROUP', 'CREATE', 's', 'g', 0)
          redis.call('XGROUP', 'CREATE', 's', 'unread', '$')
          redis.call('XGROUP', 'CREATECONSUMER', 's', 'g', 'idle')
          redis.call('XREADGROUP', 'GROUP', 'g', 'a', 'COUNT', 30, 'STREAMS', 's', '>')
          redis.call('XREADGROUP', 'GROUP', 'g', 'b', 'COUNT', 30, 'STREAMS', 's', '>')
          redis.call('XCLAIM', 's', 'g', 'b', 0, '20-1')
          redis.call('XTRIM', 's', 'MINID', 10)
          redis.call('XDEL', 's', '40-1', '200-1')
          """;

  private static final List<String> WRITES =
      List.of(
          "LMOVE l l2 LEFT RIGHT",
          "LMOVE l2 l LEFT RIGHT",
          "LMOVE l small LEFT RIGHT",
          "RPUSH small x",
          "XADD s * f v",
          "XREADGROUP GROUP g a COUNT 2 STREAMS s >",
          "HINCRBY h count 1",
          "SPOP set",
          "SMOVE set small-set 7",
          "ZINCRBY z 1 m",
          "ZRANGESTORE top z 0 3",
          "RENAME set set2",
          "RENAME set2 set",
          "COPY h h DB 1 REPLACE",
          "COPY z z2 REPLACE",
          "MOVE z2 1",
          "PEXPIRE z2 30",
          "DEL top z2",
          "EVAL redis.call('RPUSH','small',redis.call('LPOP','l')) 0");

  private static Scenario cluster(boolean logs, ClusterBug... bugs) {
    ClusterRules rules = new ClusterRules(1, 1000, BYTES_PER_SECOND, 64L << 20, Set.of(bugs));
    return new Scenario(new SimulatedCluster.Shape(1, 2, logs, 0, rules));
  }

  private static SimulatedClient fill(Scenario story, String... scripts) {
    SimulatedClient client = story.at(story.primary("l"));
    for (String script : scripts) {
      assertThat(story.cluster.ask(client, List.of("EVAL", script, "0"))).isEqualTo("nil");
    }
    return client;
  }

  private static void await(Scenario story, BooleanSupplier condition) {
    assertThat(story.simulation.runUntil(condition, Duration.ofSeconds(90))).isTrue();
  }

  private static boolean isInSync(Scenario story, String node) {
    return story.cluster.row("l").inSync().stream().anyMatch(each -> each.node().equals(node));
  }

  /** Kills the replica, and returns its replacement once that has the first slices of a key. */
  private static String startTransfer(Scenario story, String key) {
    String target = story.other(key);
    story.cluster.kill(story.copy(key));
    View name = new View().of(key.getBytes(StandardCharsets.US_ASCII));
    await(story, () -> story.cluster.cache(target).store.shards().peek(0, name) != -1);
    return target;
  }

  @Test
  void everyTypeArrivesInBoundedBatches() {
    Scenario story = cluster(false);
    SimulatedClient client = fill(story, LIST, OTHER_TYPES);
    story.ask(client, "SETBIT bits 8000000 1", "SETBIT bits 9000000 1", "PEXPIRE bits 900000");
    story.ask(client, "CONFIG SET proto-max-bulk-len 1mb");
    String stream = describeStream(story, client);
    String primary = story.primary("l");
    String target = story.other("l");
    story.cluster.kill(story.copy("l"));
    long[] sent = {resyncBytes(story, primary)};
    await(
        story,
        () -> {
          assertThat(resyncBytes(story, primary) - sent[0]).isLessThan(400_000);
          sent[0] = resyncBytes(story, primary);
          return isInSync(story, target);
        });
    story.cluster.checkReplicas();
    story.cluster.start(absentNode(story), 0);
    story.cluster.kill(primary);
    SimulatedClient survivor = story.at(target);
    assertThat(describeStream(story, survivor)).isEqualTo(stream);
    assertThat(story.ask(survivor, "BITCOUNT bits")).isEqualTo("2");
    assertThat(story.ask(survivor, "HPERSIST h FIELDS 2 2 kept2")).isEqualTo("[1, -1]");
  }

  /** Omits the number of chunks, which depends on the entries that have been deleted. */
  private static String describeStream(Scenario story, SimulatedClient client) {
    return story
        .ask(client, "XINFO STREAM s FULL COUNT 0")
        .replaceAll("x{100,}|radix-tree-[a-z]+, [0-9]+", "");
  }

  private static long resyncBytes(Scenario story, String node) {
    return story.cluster.cache(node).node.replicaStore().counts().resyncBytes;
  }

  private static String absentNode(Scenario story) {
    return List.of("n1", "n2", "n3").stream()
        .filter(name -> !story.cluster.running.containsKey(name))
        .findFirst()
        .orElseThrow();
  }

  /** Writes at random until the replacement is in sync. Returns whether that happened in time. */
  private static boolean resyncsUnderWrites(Scenario story, List<String> writes, long seed) {
    SimulatedClient client =
        writes.size() == 1 ? fill(story, LIST) : fill(story, LIST, OTHER_TYPES);
    SplittableRandom random = new SplittableRandom(seed);
    String target = startTransfer(story, seed % 2 == 0 ? "s" : "l");
    List<String> replies = new ArrayList<>();
    int sent = 0;
    for (; sent < 300 && !isInSync(story, target); sent++) {
      client.ask(writes.get(random.nextInt(writes.size())), replies::add);
      story.run(10);
    }
    boolean arrived = isInSync(story, target);
    int expected = sent;
    await(story, () -> replies.size() == expected);
    assertThat(replies)
        .allMatch(reply -> !reply.startsWith("-") || reply.equals("-ERR no such key"));
    story.cluster.checkReplicas();
    return arrived;
  }

  @Test
  @Tag("seeded")
  void writesToLargeKeysDuringTheResyncReachTheReplica() {
    Seeds.forEach(
        2,
        seed -> {
          Scenario story = cluster(false);
          assertThat(resyncsUnderWrites(story, WRITES, seed)).isTrue();
          // An open Lua state keeps the whole cluster reachable from native code.
          List.copyOf(story.cluster.running.keySet()).forEach(story.cluster::kill);
        });
  }

  @Test
  void anEffectIsNotAppliedToAPartialValue() {
    moveFromKeyInTransit(cluster(false));
    assertThatThrownBy(
            () -> moveFromKeyInTransit(cluster(false, ClusterBug.EFFECT_ON_DEFERRED_KEY)))
        .hasMessageContaining("replicas at the same version are equal");
  }

  private static void moveFromKeyInTransit(Scenario story) {
    SimulatedClient client = fill(story, LIST);
    String target = startTransfer(story, "l");
    story.ask(client, "LMOVE l small RIGHT RIGHT");
    await(story, () -> isInSync(story, target));
    story.cluster.checkReplicas();
  }

  @Test
  void aQueueThatIsWrittenToContinuouslyArrives() {
    List<String> queue = List.of("LMOVE l l LEFT RIGHT");
    assertThat(resyncsUnderWrites(cluster(false), queue, 1)).isTrue();
    Scenario buggy = cluster(false, ClusterBug.BUSY_KEY_DOES_NOT_HOLD_WRITERS);
    assertThat(resyncsUnderWrites(buggy, queue, 1)).isFalse();
  }

  @Test
  void aKeyInTransitMayBeFlushedOrExpire() {
    for (String removal : List.of("FLUSHALL", "PEXPIRE l 1")) {
      Scenario story = cluster(false);
      SimulatedClient client = fill(story, LIST);
      String target = startTransfer(story, "l");
      story.ask(client, removal);
      await(story, () -> isInSync(story, target));
      story.run(200);
      assertThat(story.cluster.cache(target).store.shards().count()).isZero();
    }
  }

  @Test
  void aPartialValueOnDiskIsSentAgain() {
    restartDuringTransfer(cluster(true));
    assertThatThrownBy(
            () -> restartDuringTransfer(cluster(true, ClusterBug.SLICE_HAS_FINAL_VERSION)))
        .hasMessageContaining("replicas at the same version are equal");
  }

  private static void restartDuringTransfer(Scenario story) {
    fill(story, LIST);
    String target = startTransfer(story, "l");
    story.run(20);
    assertThat(story.cluster.cache(target).node.replicaStore().of(0).isComplete()).isFalse();
    story.cluster.kill(target);
    story.cluster.start(target, 0);
    await(story, () -> isInSync(story, target));
    story.cluster.checkReplicas();
  }

  @Test
  void aSnapshotCapturesLargeValuesAsOfItsStart() {
    Scenario story = cluster(true);
    SimulatedClient client = fill(story, LIST, LIST, LIST, OTHER_TYPES);
    client.ask("BGSAVE", _ -> {});
    story.ask(client, "RPUSH l2 a", "LMOVE l l2 LEFT RIGHT", "RPUSH l b", "XADD s 300-1 f v");
    story.run(5000);
    String primary = story.primary("l");
    assertThat(story.cluster.disk(primary).paths().toString()).contains("snapshot");
    String stream = story.ask(client, "XPENDING s g");
    story.cluster.kill(primary);
    story.cluster.start(primary, 0);
    await(story, () -> story.cluster.cache(primary).isServing());
    assertThat(story.cluster.cache(primary).node.replicaStore().of(0).isComplete()).isTrue();
    story.cluster.checkReplicas();
    story.cluster.settle();
    assertThat(story.ask(story.at(primary), "XPENDING s g")).isEqualTo(stream);
  }
}
