package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.kv.machine.RevisionBump;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.ClusterFile;
import dev.trimaran.server.recovery.ClusterRecovery;
import dev.trimaran.server.tls.ServerTls;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.JedisClusterCRC16;

/** {@code --recover} and {@code --force-new-cluster}, on servers in this process. */
class ServerRecoveryTest {

  @TempDir Path root;

  private InProcessCluster cluster;

  @BeforeEach
  void create() {
    cluster = newCluster(1);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private InProcessCluster newCluster(int founders) {
    return new InProcessCluster(
        root, founders, "--heartbeat-interval-ms=50", "--election-timeout-ms=500");
  }

  private Membership members(int node) {
    return cluster.host(node).members();
  }

  private String recover(int node, boolean confirmed) throws IOException {
    List<String> lines = new ArrayList<>();
    ClusterRecovery.run(cluster.config(node), confirmed, RevisionBump.by(2_000), lines::add);
    return String.join(" ", lines).replaceAll(" +", " ");
  }

  private Map<Path, Integer> files(int node) throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root.resolve("n" + node))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }

  private long listVersion(int node) throws IOException {
    return new ClusterFile(root.resolve("n" + node)).read().orElseThrow().list().version();
  }

  @Test
  @Tag("slow")
  void aSurvivorIsRecoveredOnlyWithoutAMajorityAndThenGrowsAgain() throws IOException {
    cluster = newCluster(3).startAll();
    assertThatThrownBy(() -> recover(1, true)).hasMessageContaining("in use");
    cluster.stop(1);
    cluster.stop(3);

    Map<Path, Integer> before = files(1);
    assertThatThrownBy(() -> recover(1, true))
        .hasMessageContaining("has not lost its majority, because these members are running: n2.");
    cluster.stop(2);
    assertThat(recover(1, false))
        .containsPattern("kv \\d+ \\d+ intact members")
        .contains("removed for good: n2, n3.", "raised by 2,000", "deleted users")
        .doesNotContain("Event store", "Cache", "Warning");
    assertThat(files(1)).isEqualTo(before);

    // The node's name and the member list come from the data directory, so they need no flags.
    List<String> flags = List.of("--data-dir=" + root.resolve("n1"));
    ServerConfig onlyDirectory =
        ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, flags, Map.of()));
    ClusterRecovery.run(onlyDirectory, true, RevisionBump.by(2_000), line -> {});
    join(cluster.start(1, "--initial-cluster=").ready());
    join(cluster.start(2).anyStopped());
    assertThat(cluster.node(2).isRemoved()).isTrue();
    cluster.stop(2);
    var reusedAddress = cluster.address(2, Port.PEER);
    NodeId added = join(members(1).add(NewMember.of("n4", reusedAddress))).id();
    cluster.start(4, "--listen-peer=" + reusedAddress, "--join=" + cluster.address(1, Port.PEER));
    join(members(1).await(list -> list.voters().contains(added) && list.isSettled()));
  }

  @Test
  @Tag("slow")
  void aForcedRecoveryHappensOnceAndAnInterruptedOneIsFinished() throws IOException {
    join(cluster.start(1).ready());
    cluster.stop(1);
    ServerConfig config = cluster.config(1);
    long original = listVersion(1);
    ClusterRecovery.beforeStart(config, ServerTls.load(config), true);
    long once = listVersion(1);
    assertThat(once).isGreaterThan(original);
    ClusterRecovery.beforeStart(config, ServerTls.load(config), true);
    assertThat(listVersion(1)).isEqualTo(once);

    Files.createFile(root.resolve("n1/recovery.unfinished"));
    assertThatThrownBy(() -> ClusterRecovery.beforeStart(config, ServerTls.load(config), false))
        .hasMessageContaining("--recover --yes");
    ClusterRecovery.beforeStart(config, ServerTls.load(config), true);
    long finished = listVersion(1);
    assertThat(finished).isGreaterThan(once);

    ClusterRecovery.beforeStart(config, ServerTls.load(config), false);
    ClusterRecovery.beforeStart(config, ServerTls.load(config), true);
    assertThat(listVersion(1)).isGreaterThan(finished);
    join(cluster.start(1).ready());
  }

  @Test
  @Tag("slow")
  void aSurvivorWithoutItsStoreIsRecoveredOnlyOnRequest() throws IOException {
    join(cluster.start(1).ready());
    join(members(1).await(list -> list.group(1).isPresent()));
    cluster.stop(1);
    Files.move(root.resolve("n1/wal"), root.resolve("lost"));
    assertThatThrownBy(() ->
            ClusterRecovery.beforeStart(cluster.config(1), ServerTls.load(cluster.config(1)), true))
        .hasMessageContainingAll("these groups: kv.", "--recover --yes");
    assertThat(root.resolve("n1/recovery.unfinished")).doesNotExist();
    assertThat(recover(1, true)).contains("the group kv is missing on this node, so ALL");
    join(cluster.start(1).ready());
  }

  @Test
  @Tag("slow")
  void theReportNamesExactlyTheCacheKeysThatAreLost() throws IOException {
    String[] flags = {"--roles=cache", "--cache-shards=256", "--cache-append-only"};
    cluster = new InProcessCluster(root, 3, flags).startAll();
    List<String> keys = IntStream.range(0, 200).mapToObj(i -> "key" + i).toList();
    try (var client = new Jedis("127.0.0.1", cluster.port(1, Port.CACHE), 60_000)) {
      Await.until(
          "the shards are replicated",
          () ->
              client
                  .info("ring")
                  .lines()
                  .toList()
                  .containsAll(
                      List.of("ring_nodes:3", "ring_vnodes_degraded:0", "ring_vnodes_moving:0")));
      keys.forEach(key -> client.set(key, "value"));
    }
    cluster.close();
    Map<Path, Integer> before = files(1);

    String report = recover(1, false);

    assertThat(files(1)).isEqualTo(before);
    assertThat(report)
        .containsPattern("ALL keys of \\d+ of the 256 shards")
        .contains("saved them, at 2");
    BitSet lost = new BitSet();
    Pattern.compile(" (\\d+)-(\\d+)[,.]")
        .matcher(report)
        .results()
        .forEach(range ->
            lost.set(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)) + 1));
    recover(1, true);
    cluster.start(1);
    cluster.awaitReady();
    try (var client = new Jedis("127.0.0.1", cluster.port(1, Port.CACHE), 60_000)) {
      assertThat(keys)
          .allMatch(key -> client.exists(key) != lost.get(JedisClusterCRC16.getSlot(key)));
    }
    cluster.close();
    Files.createDirectory(root.resolve("empty"));
    List<String> lines = new ArrayList<>();
    ClusterRecovery.run(
        cluster.config(2, "--cache-dir=" + root.resolve("empty")),
        false,
        RevisionBump.NONE,
        lines::add);
    assertThat(lines).anyMatch(line -> line.startsWith("- Cache: ALL keys are lost"));
  }

  @Test
  void theRevisionBumpIsParsed() {
    assertThat(mode("--yes").confirmed()).isTrue();
    assertThat(mode().revisionBump().raise(1)).isBetween(1L << 50, 1L << 53);
    assertThat(mode("--bump-revision", "5")).isEqualTo(new RecoverMode(false, RevisionBump.by(5)));
    assertThat(mode("--bump-revision=0")).isEqualTo(new RecoverMode(false, RevisionBump.NONE));
    for (String bad : List.of("", "=", "=-1", "=x", "=1000000000000001")) {
      assertThatThrownBy(() -> mode("--bump-revision" + bad))
          .hasMessageContainingAll("--bump-revision", "number");
    }
  }

  private static RecoverMode mode(String... more) {
    List<String> flags = new ArrayList<>(List.of(more));
    flags.add("--recover");
    RecoverMode mode = RecoverMode.extract(Dialect.TRIMARAN, flags).orElseThrow();
    assertThat(flags).isEmpty();
    return mode;
  }

  @Test
  void aMissingOrEmptyDirectoryIsNotRecovered() throws IOException {
    assertThatThrownBy(() -> recover(1, true)).hasMessageContaining("does not exist");
    assertThat(root.resolve("n1")).doesNotExist();
    Files.createDirectory(root.resolve("n1"));
    assertThatThrownBy(() -> recover(1, true)).hasMessageContaining("holds no Raft log");
  }

  @Test
  void parsesForceNewClusterAsEtcdDoes() {
    assertThat(forces(List.of(), Map.of())).isFalse();
    assertThat(forces(List.of("--force-new-cluster"), Map.of())).isTrue();
    assertThat(forces(List.of("--force-new-cluster=0"), Map.of())).isFalse();
    assertThat(forces(List.of(), Map.of("ETCD_FORCE_NEW_CLUSTER", "True"))).isTrue();
    assertThatThrownBy(() -> forces(List.of("--force-new-cluster=maybe"), Map.of()))
        .isInstanceOf(ConfigException.class);
  }

  private static boolean forces(List<String> flags, Map<String, String> environment) {
    return ConfigReader.forcesNewCluster(ResolvedSettings.of(Dialect.ETCD, flags, environment));
  }
}
