package dev.trimaran.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.identity.NodeRemovedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers in one process that join, lose their files, move and leave, over real sockets. */
@Tag("slow")
class ServerJoinTest {

  @TempDir Path root;

  private final Map<String, RunningRoles> running = new HashMap<>();
  private final Map<String, String> addresses = new HashMap<>();

  @AfterEach
  void stopAll() {
    running.values().parallelStream().forEach(RunningRoles::close);
  }

  private String address(String name) {
    return addresses.computeIfAbsent(
        name,
        _ -> {
          try (var socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            return "127.0.0.1:" + socket.getLocalPort();
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
  }

  private RunningRoles start(String name, String... more) throws IOException {
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--name=" + name,
                "--data-dir=" + root.resolve(name),
                "--listen-peer=" + address(name),
                "--listen-client=127.0.0.1:0",
                "--events-listen=127.0.0.1:0",
                "--heartbeat-interval-ms=30",
                "--election-timeout-ms=300"));
    flags.addAll(List.of(more));
    RunningRoles node =
        RunningRoles.start(
            ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, flags, Map.of())));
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

  private void awaitList(String name, Predicate<MemberList> condition) {
    await(members(name).await(condition));
  }

  private NodeId grow(String name) throws IOException {
    NodeId id = await(members("n1").add(NewMember.of(name, address(name)))).id();
    start(name, "--join=" + address("n1"));
    awaitList("n1", list -> list.voters().contains(id) && list.isSettled());
    return id;
  }

  private NodeId found() throws IOException {
    await(start("n1").ready());
    awaitList("n1", list -> list.members().getFirst().hasStarted());
    return members("n1").list().members().getFirst().id();
  }

  @Test
  void aLaterMemberSurvivesTheLossOfItsFilesAndLearnsOfItsRemoval() throws IOException {
    found();
    grow("n2");
    NodeId third = grow("n3");
    String join = "--join=" + address("n1");

    stop("n3");
    Files.write(root.resolve("n3/member/cluster"), new byte[100]);
    Files.write(root.resolve("n3/member/cluster.copy"), new byte[100]);
    assertThatThrownBy(() -> start("n3")).hasMessageContainingAll("damaged", "--join");
    await(start("n3", join).ready());

    stop("n3");
    Files.move(root.resolve("n3"), root.resolve("lost"));
    assertThatThrownBy(() -> start("n3", join)).hasMessageContaining("has run in cluster");
    await(start("n3", join, "--initial-cluster-state=rejoin").ready());

    stop("n3");
    await(members("n1").remove(third));
    awaitList("n1", list -> list.removed().contains(third));
    await(start("n3").anyStopped());
    stop("n3");
    assertThatThrownBy(() -> start("n3")).isInstanceOf(NodeRemovedException.class);
    assertThat(root.resolve("n3/wal")).isNotEmptyDirectory();
  }

  @Test
  void laterMembersMoveAndGainARoleAfterTheFounderHasLeft() throws IOException {
    NodeId founder = found();
    NodeId second = grow("n2");
    grow("n3");
    await(members("n2").remove(founder));
    await(Objects.requireNonNull(running.get("n1")).anyStopped());
    awaitList("n3", list -> list.removed().contains(founder));
    List.of("n1", "n2", "n3").forEach(this::stop);

    addresses.clear();
    String moved = "--initial-cluster=n2=%s,n3=%s".formatted(address("n2"), address("n3"));
    start("n2", moved);
    start("n3", moved, "--roles=kv,events");
    await(members("n3").update(second, List.of(address("n2"))));
    stop("n2");
    await(start("n2", "--roles=kv,events").ready());
    MemberList list = await(members("n2").read());
    assertThat(list.group(2).orElseThrow().firstVoters()).isEqualTo(list.voters());
  }
}
