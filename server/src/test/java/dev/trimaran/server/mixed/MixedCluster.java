package dev.trimaran.server.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.gossip.MemberInfo;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.SetNodePriorityReq;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.MoveLeaderRequest;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import dev.trimaran.server.cluster.NumberedServers;
import dev.trimaran.server.cluster.TestProgram;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Three server processes, each of which runs either an earlier release or this build. */
final class MixedCluster extends NumberedServers {

  static final List<Integer> NODES = List.of(1, 2, 3);

  /** The node that joins after the upgrade. */
  static final int JOINER = 4;

  private static final String HEAP = "512m";

  private final Program thisBuild;
  private final Program earlier;

  MixedCluster(Path directory, String release, boolean hasCache)
      throws IOException, InterruptedException {
    super(
        directory,
        hasCache ? Set.of(Role.values()) : Set.of(Role.KV, Role.EVENTS),
        Duration.ofSeconds(60),
        Duration.ofMillis(100));
    thisBuild = configure(TestProgram.server(HEAP), hasCache);
    earlier = configure(TestProgram.release(release, HEAP), hasCache);
  }

  private static Program configure(Program server, boolean hasCache) {
    List<String> flags = new ArrayList<>();
    flags.add("--election-timeout-ms=2000"); // Leaders change only when the test says so.
    flags.add("--snapshot-count=20"); // Each release gets to read the other's snapshots.
    if (hasCache) {
      flags.add("--cache-vnodes=256");
      flags.add("--cache-copies=3"); // The old node replicates every write.
      flags.add("--cache-write-consistency=all");
      flags.add("--cache-append-only=true");
      flags.add("--cache-failure-timeout=3s");
    }
    return TestProgram.withMasterKey(server).with(flags);
  }

  String addresses(Port port) {
    return layout.running().stream()
        .map(node -> address(node, port))
        .collect(Collectors.joining(","));
  }

  // ---- processes

  /** Starts n2 with this build, and the other nodes with the earlier release. */
  void start() throws Exception {
    for (int node : NODES) {
      start(node, node == 2 ? thisBuild : earlier);
    }
    awaitReady();
  }

  void upgrade(int node) throws Exception {
    restart(node, thisBuild);
  }

  /** Starts a node that is not running with this build, and waits until all nodes are ready. */
  void startUpgraded(int node) throws Exception {
    start(node, thisBuild);
    awaitReady();
  }

  void startJoiner() {
    layout.server(JOINER).start(layout.joiner(JOINER, thisBuild, List.of(1)));
  }

  /** Waits for a node to exit automatically, as it does once it has been removed. */
  void awaitRemoval(int node) {
    assertThat(awaitExit(node)).isZero();
  }

  void downgrade(int node) throws Exception {
    restart(node, earlier);
  }

  private void restart(int node, Program program) throws Exception {
    stop(node);
    start(node, program);
    awaitReady();
  }

  private void start(int node, Program program) {
    layout.server(node).start(layout.founder(node, program));
  }

  void awaitReady() throws Exception {
    for (int node : layout.running()) {
      awaitReadyOn(node, Port.CLIENT, Port.EVENTS);
    }
  }

  /** Returns the errors that the nodes have logged, such as a record that they could not read. */
  List<String> errors() throws IOException {
    List<String> errors = new ArrayList<>();
    for (int node : List.of(1, 2, 3, JOINER)) {
      layout.server(node).log().stream()
          .filter(line -> line.contains(" ERROR ") || line.contains("cannot use"))
          .forEach(line -> errors.add("n" + node + ": " + line));
    }
    return errors;
  }

  // ---- leaders

  /** Makes a node the leader of the key-value store and of the event store. */
  void lead(int node) throws Exception {
    try (Clients n1 = new Clients(this, 1);
        Clients n2 = new Clients(this, 2);
        Clients n3 = new Clients(this, 3)) {
      List<Clients> all = List.of(n1, n2, n3);
      Clients target = all.get(node - 1);
      // Earlier releases always report priority 0, so the other nodes need a negative one.
      for (Clients each : all) {
        var priority = SetNodePriorityReq.newBuilder().setPriority(each == target ? 1 : -1);
        OperationsGrpc.newBlockingStub(each.events()).setNodePriority(priority.build());
      }
      await("n" + node + " leads the key-value store", () -> leadsStore(target, all));
      await("n" + node + " leads the event store", () -> leadsEvents(node, all));
    }
  }

  private static boolean leadsStore(Clients target, List<Clients> all) {
    StatusResponse status =
        MaintenanceGrpc.newBlockingStub(target.store()).status(StatusRequest.getDefaultInstance());
    long id = status.getHeader().getMemberId();
    if (status.getLeader() == id) {
      return true;
    }
    var move = MoveLeaderRequest.newBuilder().setTargetID(id).build();
    for (Clients each : all) {
      attempt(() -> MaintenanceGrpc.newBlockingStub(each.store()).moveLeader(move));
    }
    return false;
  }

  /** True once every node's gossip says so, because clients may ask any of them. */
  private boolean leadsEvents(int node, List<Clients> all) {
    boolean agreed = true;
    for (int other : NODES) {
      Clients each = all.get(other - 1);
      List<Integer> leaders =
          GossipGrpc.newBlockingStub(each.events())
              .read(Empty.getDefaultInstance())
              .getMembersList()
              .stream()
              .filter(member -> member.getState() == MemberInfo.VNodeState.Leader)
              .map(member -> member.getHttpEndPoint().getPort())
              .toList();
      agreed &= leaders.equals(List.of(port(node, Port.EVENTS)));
      if (other != node && leaders.contains(port(other, Port.EVENTS))) {
        attempt(() ->
            OperationsGrpc.newBlockingStub(each.events()).resignNode(Empty.getDefaultInstance()));
      }
    }
    return agreed;
  }

  private static void attempt(Runnable transfer) {
    try {
      transfer.run();
    } catch (StatusRuntimeException _) {
      // That node does not lead, or a transfer is under way. The caller polls.
    }
  }
}
