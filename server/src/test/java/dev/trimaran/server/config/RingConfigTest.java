package dev.trimaran.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.session.Consistency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings of a cache cluster. No test opens a socket or resolves a host name. */
class RingConfigTest {

  private static final String NODE = "--name n1 --roles cache --cache-shards 1 ";
  private static final String THREE =
      "--initial-cluster n1=127.0.0.1:1,n2=127.0.0.1:2,n3=127.0.0.1:3 ";
  private static final Map<String, String> SECRETS =
      Map.of("TRIMARAN_CACHE_CLUSTER_SECRET", "sesame", "TRIMARAN_CACHE_PASSWORD", "word");

  @TempDir Path directory;

  private static ResolvedSettings resolve(String line, Map<String, String> environment) {
    return ResolvedSettings.of(Dialect.TRIMARAN, List.of(line.strip().split(" +")), environment);
  }

  private static ServerConfig read(String line) {
    return ConfigReader.read(resolve(line, Map.of()));
  }

  private static ServerConfig.Ring ring(String line) {
    return read(line).cache().ring().orElseThrow();
  }

  private static NodeFacts facts(String line) {
    return ConfigReader.read(resolve(line, SECRETS)).cache().ring().orElseThrow().node().facts();
  }

  @Test
  void aCacheWithoutAShardCountIsStandalone() {
    ServerConfig config = ConfigReader.read(resolve("--name n1 --roles cache " + THREE, SECRETS));
    assertThat(config.cache().ring()).isEmpty();
    assertThat(config.runsRaftGroup()).isFalse();
  }

  @Test
  void theMembersOfTheInitialClusterVote() {
    NodeSettings node = ring(NODE + THREE).node();
    assertThat(read(NODE + THREE).runsRaftGroup()).isTrue();
    assertThat(node.shape()).isEqualTo(new ClusterShape(new Slots(1), 2, 3));
    assertThat(node.facts())
        .isEqualTo(
            new NodeFacts(
                "n1",
                "127.0.0.1:6379",
                "127.0.0.1:7001",
                "127.0.0.1:17001",
                "",
                1,
                true,
                NodeFacts.RELEASE));
    assertThat(node.defaultConsistency()).isEqualTo(Consistency.DEFAULT);
    assertThat(node.rules().timeoutMs()).isEqualTo(1000);
    assertThat(node.rules().backlogBytes()).isBetween(1L, 64L << 20);
    assertThat(ring(NODE + THREE + "--cache-seeds 127.0.0.1:9").node().facts().voter()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"--log-level info", THREE})
  void aNodeOutsideTheInitialClusterUsesSeedsAndRunsOnlyTheCache(String more) {
    String line = "--name n4 --cache-shards 256 --cache-seeds 127.0.0.1:17001,[::1]:17011 " + more;
    assertThat(read(line).roles()).containsExactly(ServerConfig.Role.CACHE);
    assertThat(read(line).runsRaftGroup()).isFalse();
    assertThat(ring(line).node().seeds()).containsExactly("127.0.0.1:17001", "[::1]:17011");
  }

  @Test
  void readsCacheClusterSettingsFromAFile() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "sesame\r\n");
    Path file =
        Files.writeString(
            directory.resolve("n1.toml"),
            """
            [cache]
            vnodes = 256
            copies = 3
            min-copies = 2
            zone = "east"
            weight = 4
            failure-timeout = "2s"
            restart-grace = "5m"
            move-rate = "1mb"
            backlog = "2mb"
            write-consistency = "ALL"
            read-consistency = "quorum"
            discard-data = true
            bus-listen = "127.0.0.1:9000"
            bus-advertise = "127.0.0.1:9001"
            cluster-secret-file = '%s'
            """
                .formatted(secret));
    ServerConfig.Ring ring = ring("--roles cache --config " + file);
    assertThat(ring.node().shape()).isEqualTo(new ClusterShape(new Slots(256), 3, 1));
    assertThat(ring.node().rules())
        .isEqualTo(new ClusterRules(2, 2000, 1 << 20, 2 << 20, 300_000, Set.of()));
    assertThat(ring.node().defaultConsistency())
        .isEqualTo(new Consistency(Consistency.Level.ALL, Consistency.Level.QUORUM));
    assertThat(ring.node().discardsData()).isTrue();
    assertThat(ring.node().facts())
        .extracting(NodeFacts::zone, NodeFacts::weight, NodeFacts::bus)
        .containsExactly("east", 4, "127.0.0.1:9001");
    assertThat(ring.busListen().port()).isEqualTo(9000);
    assertThat(ring.secret().value()).isEqualTo("sesame");
  }

  @Test
  void aWildcardListenerAdvertisesAHostFromAnotherSetting() {
    String everywhere = NODE + "--cache-listen :6379 --cache-cluster-listen :7001 ";
    assertThat(facts(everywhere + "--cache-cluster-advertise 192.0.2.1:7002"))
        .extracting(NodeFacts::plain, NodeFacts::cluster, NodeFacts::bus)
        .containsExactly("192.0.2.1:6379", "192.0.2.1:7002", "192.0.2.1:17001");
    assertThat(facts(everywhere + "--initial-cluster n1=192.0.2.7:2380").bus())
        .isEqualTo("192.0.2.7:17001");
    assertThatThrownBy(() -> facts(everywhere))
        .hasMessageContaining("set --cache-advertise to HOST:6379");
  }

  @Test
  void theSecretIsNeverShown() throws IOException {
    ResolvedSettings settings = resolve(NODE, SECRETS);
    assertThat(settings.describe()).doesNotContain("sesame");
    assertThat(ConfigReader.read(settings).cache().ring().toString()).doesNotContain("sesame");
    Path empty = Files.writeString(directory.resolve("empty"), "\n");
    assertThatThrownBy(() -> read(NODE + "--cache-cluster-secret-file " + empty))
        .hasMessageContaining("contains no secret");
  }

  @Test
  void onlyANewClusterRejectsAMinimumAboveTheConfiguredFactor() {
    ServerConfig.Ring ring = read(NODE + "--cache-min-copies 3").cache().ring().orElseThrow();
    assertThatThrownBy(ring::requireValidForNewCluster)
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("every write would be rejected");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --cache-shards 16                       | expected one of [1, 256]
          --cache-shards= --cache-copies 3        | --cache-copies applies only to a cache cluster
          --roles kv                              | add cache to --roles
          --roles kv,cache --cache-seeds [::1]:1  | can run only the cache
          --initial-cluster n2=127.0.0.1:2        | does not list this node
          --cache-copies 8                        | a number from 1 to 7
          --cache-weight 0                        | a number from 1 to 100
          --cache-failure-timeout 10ms            | between 200ms and 1m
          --cache-failure-timeout 5               | expected a duration
          --cache-restart-grace soon              | expected a duration
          --cache-move-rate 0                     | at least 64kb
          --cache-backlog 9tb                     | a quarter of the heap
          --cache-read-consistency all            | one of [one, quorum]
          --cache-cluster-listen 127.0.0.1:0      | other nodes must know this port
          --cache-cluster-listen 127.0.0.1:6379   | give them different ports
          --cache-cluster-listen 127.0.0.1:60000  | set --cache-bus-listen
          --cache-listen=                         | must listen on this port
          --cache-bus-advertise :17001            | specify a host
          --cache-seeds 192.0.2.1:17001           | which a node at 192.0.2.1 cannot reach
          --join 192.0.2.1:2380                   | which a node at 192.0.2.1 cannot reach
          --cache-cluster-secret sesame           | visible to every user
          --cache-bus-listen 192.0.2.1:1 --insecure-bind | there is no cluster secret
          --cache-cluster-listen 192.0.2.1:1 --cache-bus-listen [::1]:2 | no password is required
          """)
  void rejectsInvalidClusterSettingsWithAdvice(String flags, String message) {
    assertThatThrownBy(() -> read(NODE + flags))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aNodeThatJoinsNeedsAName() {
    assertThatThrownBy(() -> read("--cache-shards 1 --cache-seeds 127.0.0.1:1"))
        .hasMessageContaining("set --name");
  }
}
