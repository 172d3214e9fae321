package dev.trimaran.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.ClusterFile;
import dev.trimaran.server.recovery.ClusterRecovery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --recover} and {@code --force-new-cluster}, on servers in this process. */
class ServerRecoveryTest {

  @TempDir Path root;

  private final Map<String, RunningRoles> running = new HashMap<>();
  private final Map<String, String> addresses = new HashMap<>();

  @AfterEach
  void stopAll() {
    running.values().parallelStream().forEach(RunningRoles::close);
    running.clear();
  }

  private String address(String name) {
    return addresses.computeIfAbsent(
        name,
        _ -> {
          try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
  }

  private ServerConfig config(String name, String... more) {
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--name=" + name,
                "--data-dir=" + root.resolve(name),
                "--listen-peer=" + address(name),
                "--listen-client=127.0.0.1:0",
                "--heartbeat-interval-ms=30",
                "--election-timeout-ms=300"));
    flags.addAll(List.of(more));
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, flags, Map.of()));
  }

  private RunningRoles start(String name, String... more) throws IOException {
    RunningRoles node = RunningRoles.start(config(name, more));
    running.put(name, node);
    return node;
  }

  private void stop(String name) {
    Objects.requireNonNull(running.remove(name)).close();
  }

  private Membership members(String name) {
    return Objects.requireNonNull(Objects.requireNonNull(running.get(name)).host()).members();
  }

  private static <T> T await(CompletableFuture<T> future) {
    return future.orTimeout(60, TimeUnit.SECONDS).join();
  }

  private String recover(String name, boolean confirmed) throws IOException {
    List<String> lines = new ArrayList<>();
    ClusterRecovery.run(config(name), confirmed, 2_000, lines::add);
    return String.join(" ", lines).replaceAll(" +", " ");
  }

  private Map<Path, Integer> files(String name) throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root.resolve(name))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }

  private long listVersion(String name) throws IOException {
    return new ClusterFile(root.resolve(name)).read().orElseThrow().list().version();
  }

  @Test
  @Tag("slow")
  void aSurvivorIsRecoveredOnlyWithoutAMajorityAndThenGrowsAgain() throws IOException {
    List<String> names = List.of("n1", "n2", "n3");
    String founders =
        names.stream()
            .map(name -> name + "=" + address(name))
            .collect(Collectors.joining(",", "--initial-cluster=", ""));
    for (String name : names) {
      start(name, founders);
    }
    running.values().forEach(node -> await(node.ready()));
    assertThatThrownBy(() -> recover("n1", true)).hasMessageContaining("in use");
    stop("n1");
    stop("n3");

    Map<Path, Integer> before = files("n1");
    assertThatThrownBy(() -> recover("n1", true))
        .hasMessageContaining("has not lost its majority, because these members are running: n2.");
    stop("n2");
    assertThat(recover("n1", false))
        .containsPattern("kv \\d+ \\d+ intact members")
        .contains("removed for good: n2, n3.", "raised by 2,000")
        .doesNotContain("Event store", "users", "Warning");
    assertThat(files("n1")).isEqualTo(before);

    recover("n1", true);
    await(start("n1", founders).ready());
    await(start("n2", founders).anyStopped());
    assertThat(Objects.requireNonNull(running.get("n2")).isRemoved()).isTrue();
    NodeId added = await(members("n1").add(NewMember.of("n4", address("n4")))).id();
    start("n4", "--join=" + address("n1"));
    await(members("n1").await(list -> list.voters().contains(added) && list.isSettled()));
  }

  @Test
  @Tag("slow")
  void aForcedRecoveryHappensOnceAndAnInterruptedOneIsFinished() throws IOException {
    await(start("n1").ready());
    stop("n1");
    ServerConfig config = config("n1");
    long original = listVersion("n1");
    ClusterRecovery.beforeStart(config, true);
    long once = listVersion("n1");
    assertThat(once).isGreaterThan(original);
    ClusterRecovery.beforeStart(config, true);
    assertThat(listVersion("n1")).isEqualTo(once);

    Files.createFile(root.resolve("n1/recovery.unfinished"));
    assertThatThrownBy(() -> ClusterRecovery.beforeStart(config, false))
        .hasMessageContaining("--recover --yes");
    ClusterRecovery.beforeStart(config, true);
    long finished = listVersion("n1");
    assertThat(finished).isGreaterThan(once);

    ClusterRecovery.beforeStart(config, false);
    ClusterRecovery.beforeStart(config, true);
    assertThat(listVersion("n1")).isGreaterThan(finished);
    await(start("n1").ready());
  }

  @Test
  @Tag("slow")
  void aSurvivorWithoutItsStoreIsRecoveredOnlyOnRequest() throws IOException {
    await(start("n1").ready());
    await(members("n1").await(list -> list.group(1).isPresent()));
    stop("n1");
    Files.move(root.resolve("n1/wal"), root.resolve("lost"));
    assertThatThrownBy(() -> ClusterRecovery.beforeStart(config("n1"), true))
        .hasMessageContainingAll("these groups: kv.", "--recover --yes");
    assertThat(root.resolve("n1/recovery.unfinished")).doesNotExist();
    assertThat(recover("n1", true)).contains("the group kv is missing on this node, so ALL");
    await(start("n1").ready());
  }

  @Test
  void theRevisionBumpIsParsed() {
    assertThat(mode("--yes")).isEqualTo(new RecoverMode(true, 1_000_000_000));
    assertThat(mode("--bump-revision", "5")).isEqualTo(new RecoverMode(false, 5));
    assertThat(mode("--bump-revision=0")).isEqualTo(new RecoverMode(false, 0));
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
    assertThatThrownBy(() -> recover("n1", true)).hasMessageContaining("does not exist");
    assertThat(root.resolve("n1")).doesNotExist();
    Files.createDirectory(root.resolve("n1"));
    assertThatThrownBy(() -> recover("n1", true)).hasMessageContaining("holds no Raft log");
  }

  @Test
  void theFlagIsReadAsInEtcd() {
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
