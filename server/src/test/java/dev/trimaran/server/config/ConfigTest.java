package dev.trimaran.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigTest {

  @TempDir Path directory;

  private static ResolvedSettings resolve(Map<String, String> environment, String... words) {
    return ResolvedSettings.of(Dialect.TRIMARAN, List.of(words), environment);
  }

  private static ServerConfig read(String... words) {
    return ConfigReader.read(resolve(Map.of(), words));
  }

  private static ServerConfig readEtcd(String... words) {
    return ConfigReader.read(ResolvedSettings.of(Dialect.ETCD, List.of(words), Map.of()));
  }

  @Test
  void defaultsMakeASingleNodeOnLoopback() {
    ServerConfig config = read();
    assertThat(config.member().name()).isEqualTo("default");
    assertThat(config.member().dataDir()).isEqualTo(Path.of("default.trimaran"));
    assertThat(config.client().listen()).containsExactly(new HostPort("127.0.0.1", 2379));
    assertThat(config.client().advertisedUrls()).containsExactly("http://127.0.0.1:2379");
    assertThat(config.cluster().members())
        .containsExactly(new MemberSpec("default", List.of(new HostPort("127.0.0.1", 2380))));
    assertThat(config.raft().election()).isEqualTo(Duration.ofSeconds(1));
    assertThat(config.client().maxTxnOps()).isEqualTo(128);
    assertThat(config.store().quotaBytes()).isEqualTo(2L << 30);
  }

  @Test
  void precedenceIsFlagsThenEnvironmentThenFileThenDefaults() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("t.toml"),
            """
            [member]
            name = "file"
            [raft]
            heartbeat-interval-ms = 50
            snapshot-count = 7
            [client]
            max-txn-ops = 9
            """);
    ResolvedSettings resolution =
        resolve(
            Map.of("TRIMARAN_NAME", "env", "TRIMARAN_SNAPSHOT_COUNT", "8"),
            "--config",
            file.toString(),
            "--name=flag");
    ServerConfig config = ConfigReader.read(resolution);
    assertThat(config.member().name()).isEqualTo("flag");
    assertThat(config.raft().snapshotCount()).isEqualTo(8);
    assertThat(config.client().maxTxnOps()).isEqualTo(9);
    assertThat(config.raft().heartbeat()).isEqualTo(Duration.ofMillis(50));
    assertThat(resolution.value(Setting.NAME).origin()).isEqualTo(new SettingSource.Flag("name"));
    assertThat(resolution.value(Setting.RAFT_SNAPSHOT_COUNT).origin())
        .isEqualTo(new SettingSource.Environment("TRIMARAN_SNAPSHOT_COUNT"));
    assertThat(resolution.value(Setting.CLIENT_MAX_TXN_OPS).origin())
        .isEqualTo(new SettingSource.File(file.toString()));
    assertThat(resolution.value(Setting.LOG_LEVEL).origin()).isEqualTo(new SettingSource.Default());
    assertThat(resolution.describe()).contains("member.name").contains("flag --name");
  }

  @Test
  void readsJsonAndLists() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("t.json"),
            """
            {"member": {"name": "j"}, "cluster": {"initial": ["j=127.0.0.1:1", "k=127.0.0.1:2"]}}
            """);
    assertThat(read("--config", file.toString()).cluster().members()).hasSize(2);
  }

  @Test
  void suggestsTheClosestNameForAnUnknownSetting() throws IOException {
    assertThatThrownBy(() -> read("--data-dri", "x"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("unknown flag --data-dri; did you mean --data-dir?");
    Path file = Files.writeString(directory.resolve("t.toml"), "[raft]\nelection-timeout = 5\n");
    assertThatThrownBy(() -> read("--config", file.toString()))
        .hasMessageContaining("unknown key raft.election-timeout in")
        .hasMessageContaining("did you mean raft.election-timeout-ms?");
    Files.writeString(file, "roles = \"kv\"\n");
    assertThatThrownBy(() -> read("--config", file.toString()))
        .hasMessageContaining("did you mean server.roles?");
    assertThat(resolve(Map.of("TRIMARAN_NMAE", "x")).warnings())
        .containsExactly(
            "ignoring unknown environment variable TRIMARAN_NMAE; did you mean TRIMARAN_NAME?");
  }

  @Test
  void acceptsBothNamesOfTheShardCount() throws IOException {
    for (String name : List.of("shards", "vnodes")) {
      Path file = Files.writeString(directory.resolve("t.toml"), "[cache]\n" + name + " = 256\n");
      assertThat(
              List.of(
                  resolve(Map.of(), "--cache-" + name, "256"),
                  resolve(Map.of(), "--config", file.toString()),
                  resolve(Map.of(Setting.variable("TRIMARAN_CACHE_", name), "256")),
                  ResolvedSettings.ofKeys(Map.of("cache." + name, "256"))))
          .allMatch(settings -> settings.text(Setting.CACHE_SHARDS).equals("256"));
    }
    assertThatThrownBy(
            () -> resolve(Map.of("TRIMARAN_CACHE_SHARDS", "1", "TRIMARAN_CACHE_VNODES", "256")))
        .hasMessageContaining("cache.shards is set twice");
  }

  @Test
  void rejectsTwoValuesForAnySetting() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("twice.toml"), "\"auth.token-ttl\" = 5\n[auth]\ntoken-ttl = 6\n");
    assertThatThrownBy(() -> resolve(Map.of(), "--config", file.toString()))
        .hasMessageContaining("auth.token-ttl is set twice");
  }

  /** A server may be started from a shell that has the CLI's environment variables. */
  @Test
  void documentedEnvironmentVariablesCauseNoWarning() throws IOException {
    String page =
        Files.readString(Path.of("../docs/reference/cli.md"))
            + Files.readString(Path.of("../docs/reference/cli-usage.md"))
            + Files.readString(Path.of("../docs/reference/server.md"));
    List<String> variables =
        Pattern.compile("TRIMARAN_[A-Z_]+")
            .matcher(page)
            .results()
            .map(MatchResult::group)
            .filter(variable -> !variable.equals("TRIMARAN_CONFIG"))
            .toList();
    assertThat(variables).contains("TRIMARAN_EVENTS_ENDPOINTS", "TRIMARAN_JAVA_OPTS");
    for (String variable : variables) {
      assertThat(resolve(Map.of(variable, "x")).warnings()).as(variable).isEmpty();
    }
  }

  @Test
  void rejectsInvalidSettingsWithAnExplanation() throws IOException {
    assertThatThrownBy(() -> read("--max-txn-ops", "many"))
        .hasMessage("--max-txn-ops is 'many'; expected a number from 1 to 2147483647");
    assertThatThrownBy(() -> read("--listen-peer", "127.0.0.1"))
        .hasMessageContaining("which has no port");
    assertThatThrownBy(() -> read("--listen-peer", "127.0.0.1:70000"))
        .hasMessageContaining("from 0 to 65535");
    assertThatThrownBy(() -> read("--election-timeout-ms", "400"))
        .hasMessageContaining("less than five heartbeat intervals of 100 ms");
    assertThatThrownBy(() -> read("--name", "a", "--initial-cluster", "b=127.0.0.1:1"))
        .hasMessageContaining("does not list this node, 'a'");
    assertThatThrownBy(
            () -> read("--name", "a", "--initial-cluster", "a=127.0.0.1:1,b=127.0.0.1:1"))
        .hasMessageContaining("two members the same address");
    assertThatThrownBy(() -> read("--name")).hasMessage("flag --name needs a value");
    assertThatThrownBy(() -> read("stray")).hasMessageContaining("'stray' is not a flag");
    assertThatThrownBy(() -> read("--config", directory.resolve("none").toString()))
        .hasMessageContaining("cannot read the configuration file");
    Path file = Files.writeString(directory.resolve("bad.toml"), "[raft\n");
    assertThatThrownBy(() -> read("--config", file.toString()))
        .hasMessageContaining("is not well-formed");
  }

  @Test
  void aNonLoopbackAddressRequiresInsecureBindExceptInEtcdMode() {
    assertThatThrownBy(() -> read("--listen-client", "0.0.0.0:2379"))
        .hasMessageContaining("which other machines can reach")
        .hasMessageContaining("--insecure-bind");
    assertThat(read("--listen-client", ":2379", "--insecure-bind").client().listen())
        .containsExactly(new HostPort("0.0.0.0", 2379));
    assertThat(readEtcd("--listen-client-urls", "http://0.0.0.0:2379").client().listen())
        .containsExactly(new HostPort("0.0.0.0", 2379));
  }

  @Test
  void mapsEtcdFlagsToServerSettings() {
    ServerConfig config =
        readEtcd(
            "--name",
            "n1",
            "-data-dir=/tmp/d",
            "--listen-client-urls",
            "http://127.0.0.1:1,http://[::1]:1",
            "--advertise-client-urls",
            "http://127.0.0.1:1",
            "--listen-peer-urls",
            "http://127.0.0.1:2",
            "--initial-advertise-peer-urls",
            "http://127.0.0.1:2",
            "--initial-cluster",
            "n1=http://127.0.0.1:2,n2=http://127.0.0.1:3",
            "--enable-pprof",
            "--logger",
            "zap",
            "--auto-compaction-retention=0",
            "--client-cert-auth=false",
            "--quota-backend-bytes",
            "0");
    assertThat(config.cluster().token()).isEqualTo("etcd-cluster");
    assertThat(config.cluster().members().get(1).peerUrls()).containsExactly("http://127.0.0.1:3");
    assertThat(config.client().listen()).hasSize(2);
    assertThat(config.store().quotaBytes()).isEqualTo(2L << 30);
  }

  @Test
  void rejectsUnsupportedEtcdFlagsWithAnExplanation() {
    assertThatThrownBy(() -> readEtcd("--discovery-srv", "x"))
        .hasMessage("--discovery-srv is not supported (given: 'x'); remove it");
    assertThatThrownBy(() -> readEtcd("--discovery-password", "x"))
        .hasMessage("--discovery-password is not supported (given: '(hidden)'); remove it");
    assertThatThrownBy(() -> readEtcd("--listen-client-urls", "unix://etcd:1"))
        .hasMessageContaining("Unix sockets are not supported");
    assertThatThrownBy(
            () -> ResolvedSettings.of(Dialect.ETCD, List.of(), Map.of("ETCD_DISCOVERY_SRV", "x")))
        .hasMessageContaining("ETCD_DISCOVERY_SRV is not supported");
    assertThatThrownBy(() -> readEtcd("--listen-client", "x"))
        .hasMessageContaining("did you mean --listen-client-urls?");
    assertThatThrownBy(() ->
            readEtcd(
                "--name=a",
                "--initial-cluster=a=http://127.0.0.1:1",
                "--initial-advertise-peer-urls=http://127.0.0.1:2"))
        .hasMessageContaining("use the same addresses in both");
  }

  @Test
  void parsesAndValidatesCacheSettings() throws IOException {
    ServerConfig config =
        read(
            "--roles",
            "cache",
            "--cache-max-memory=512mb",
            "--cache-append-only",
            "--cache-append-fsync=always",
            "--cache-save=60 5");
    assertThat(config.roles()).containsExactly(ServerConfig.Role.CACHE);
    assertThat(config.cache().directory()).isEqualTo(Path.of("default.trimaran", "cache"));
    CacheConfig cache = config.cache().config();
    assertThat(cache.listeners().addresses())
        .containsExactly(new InetSocketAddress("127.0.0.1", 6379));
    assertThat(cache.memory().maxBytes()).isEqualTo(512L * 1024 * 1024);
    assertThat(cache.durability())
        .isEqualTo(
            new CacheConfig.Durability(true, SyncPolicy.ALWAYS, List.of(new SavePoint(60, 5))));
    assertThat(read().roles()).containsExactly(ServerConfig.Role.KV);
    assertThatThrownBy(() -> read("--roles", "cash"))
        .hasMessageContaining("a comma-separated list of kv, events and cache");
    assertThatThrownBy(() -> read("--cache-max-memory", "lots")).hasMessageContaining("512mb");
    assertThatThrownBy(() -> read("--cache-save", "60"))
        .hasMessageContaining("pairs of seconds and changes");
  }

  @Test
  void limitsTheNumberOfCacheDatabases() throws IOException {
    int max = StoreConfig.MAX_DATABASES;
    assertThat(read("--cache-databases=" + max).cache().config().memory().databases())
        .isEqualTo(max);
    assertThatThrownBy(() -> read("--cache-databases=" + (max + 1)))
        .hasMessage("--cache-databases is '1025'; expected a number from 1 to 1024");
  }

  @Test
  void aMemoryLimitAloneDoesNotEvict() {
    assertThat(policy("--cache-max-memory=1gb")).isEqualTo("noeviction");
    assertThat(policy()).isEqualTo("noeviction");
    assertThat(policy("--cache-max-memory=1gb", "--cache-max-memory-policy=auto"))
        .isEqualTo("allkeys-s3fifo");
  }

  @Test
  void aTildeInAPathIsTheHomeDirectory() {
    ServerConfig config = read("--data-dir=~/orders", "--cache-dir=~/cached");
    assertThat(config.member().dataDir()).isAbsolute().isEqualTo(HomePaths.of("~/orders"));
    assertThat(config.cache().directory()).isAbsolute().isEqualTo(HomePaths.of("~/cached"));
  }

  private static String policy(String... words) {
    List<String> all = new ArrayList<>(List.of("--roles", "cache"));
    all.addAll(List.of(words));
    return read(all.toArray(String[]::new)).cache().config().memory().policy();
  }

  @Test
  void aCacheOnANonLoopbackAddressRequiresAPassword() throws IOException {
    assertThatThrownBy(() -> read("--cache-listen", "0.0.0.0:6379"))
        .hasMessageContaining("no password is required");
    assertThatThrownBy(() -> read("--cache-password", "sesame"))
        .hasMessageContaining("visible to every user");
    ResolvedSettings secret =
        resolve(Map.of("TRIMARAN_CACHE_PASSWORD", "sesame"), "--cache-listen", "0.0.0.0:6379");
    assertThat(ConfigReader.read(secret).cache().config().password()).contains("sesame");
    assertThat(secret.describe()).doesNotContain("sesame");
    Path file = Files.writeString(directory.resolve("password"), "hush\n");
    ServerConfig read =
        read("--cache-password-file", file.toString(), "--cache-listen", "0.0.0.0:6379");
    assertThat(read.cache().config().password()).contains("hush");
    assertThatThrownBy(() -> read("--cache-tls-cert", "c.pem"))
        .hasMessageContaining("TLS needs both");
  }

  @Test
  void parsesTheInitialClusterState() {
    assertThat(read().cluster().start()).isEqualTo(ServerConfig.Start.NEW);
    assertThat(read("--initial-cluster-state=rejoin").cluster().start())
        .isEqualTo(ServerConfig.Start.REJOIN);
    assertThatThrownBy(() -> read("--initial-cluster-state=gone"))
        .hasMessageContaining("[existing, new, rejoin]");
  }

  @Test
  void parsesAndValidatesEventStoreSettings() {
    ServerConfig config =
        read(
            "--roles=kv,events",
            "--events-listen=127.0.0.1:3113",
            "--events-max-event-bytes=1mb",
            "--events-max-append-bytes=2mb");
    assertThat(config.roles())
        .containsExactlyInAnyOrder(ServerConfig.Role.KV, ServerConfig.Role.EVENTS);
    assertThat(config.events().listen().port()).isEqualTo(3113);
    assertThat(config.events().advertise()).isEqualTo(config.events().listen());
    assertThat(config.events().authentication()).isFalse();
    assertThat(config.events().limits().eventBytes()).isEqualTo(1 << 20);
    assertThat(config.events().limits().appendBytes()).isEqualTo(2 << 20);
    assertThat(read("--events-advertise=events.example:2113").events().advertise().host())
        .isEqualTo("events.example");
    assertThat(read("--events-authentication=on").events().authentication()).isTrue();
    assertThatThrownBy(() -> read("--events-max-append-bytes=1gb"))
        .hasMessageContaining("between 1 and 33554432 bytes");
    assertThatThrownBy(() -> read("--events-max-event-bytes=3mb", "--events-max-append-bytes=2mb"))
        .hasMessageContaining("between 1 and 2097152 bytes");
  }

  @Test
  void anEventStoreOnANonLoopbackAddressRequiresTlsAndAuthentication() {
    assertThatThrownBy(() -> read("--events-listen=0.0.0.0:2113"))
        .hasMessageContaining("without TLS")
        .hasMessageContaining("--insecure-bind");
    assertThatThrownBy(() -> read("--events-tls-cert=c.pem"))
        .hasMessageContaining("TLS needs both");
    String[] tls = {"--events-listen=0.0.0.0:2113", "--events-tls-cert=c", "--events-tls-key=k"};
    assertThat(read(tls).events().authentication()).isTrue();
    assertThatThrownBy(() -> read(tls[0], tls[1], tls[2], "--events-authentication=off"))
        .hasMessageContaining("without a password");
    assertThat(read("--events-listen=0.0.0.0:2113", "--insecure-bind").security().events())
        .isEmpty();
  }
}
