package dev.trimaran.learn.finale;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.Member;
import dev.trimaran.chaos.process.cluster.NodeProbe;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.MoveLeaderRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import dev.trimaran.raft.node.ConsensusFactory;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The final test of week 4. It starts three servers, n1 to n3, on free loopback ports, and n1 runs
 * the learner's Raft. Clients write keys while nodes are killed and restarted. At the end, every
 * node must have every key whose write was acknowledged.
 */
public final class Finale {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int WRITES_PER_STAGE = 100;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final ServerGroup group;
  private final ClusterLayout layout;
  private final List<Program> commands = new ArrayList<>();
  private final List<NodeProbe> probes = new ArrayList<>();
  private final Consumer<String> out;

  private Finale(ServerGroup group, Consumer<String> out) {
    this.group = group;
    this.layout = new ClusterLayout(group, 3, Set.of(Role.KV));
    this.out = out;
  }

  /**
   * Runs the finale and returns whether it passed. The servers are always stopped afterwards. Their
   * files are deleted unless the finale failed.
   *
   * @param consensus the class name of a {@link ConsensusFactory} in {@code classes}
   */
  public static boolean run(Path launcher, String consensus, Path classes, Consumer<String> out)
      throws IOException, InterruptedException {
    Program program = Program.server(launcher);
    ServerGroup group = ServerGroup.temporary("finale");
    var finale = new Finale(group, out);
    try {
      finale.add(
          program, List.of("--consensus", consensus, "--consensus-path", classes.toString()));
      finale.runStages();
      return true;
    } catch (UnavailableException | KvException e) {
      out.accept("FAILED: " + e.getMessage());
      out.accept("The logs of the three nodes are in " + group.keepFiles());
      return false;
    } finally {
      finale.probes.forEach(NodeProbe::close);
      group.close();
    }
  }

  private void add(Program program, List<String> learner) {
    for (int node : layout.founders()) {
      Member member = layout.member(node);
      commands.add(
          layout
              .founder(node, program)
              .with("--snapshot-count", "200")
              .with(node == 1 ? learner : List.of())
              .withTraceFile(group.directory().resolve(member.name() + ".ndjson")));
      probes.add(new NodeProbe(member.endpoint()));
    }
  }

  private void runStages() throws InterruptedException {
    out.accept("Starting n1 with your Raft, n2 and n3 with the production core ...");
    start(0, 1, 2);
    List<Member> members = layout.founders().stream().map(layout::member).toList();
    var writers = new Writers(members.stream().map(Member::endpoint).toList());
    try (writers) {
      writeWithLearnerAsLeader(writers, "your Raft leads two production nodes");
      kill(1);
      writeWithLearnerAsLeader(writers, "n2 is killed; your Raft continues with n3");
      start(1);
      kill(0);
      write(writers);
      report(writers, "your node is killed; n2 and n3 continue");
      start(0);
      kill(2);
      writeWithLearnerAsLeader(writers, "your node restarts and leads; n3 is killed");
      kill(0, 1);
      start(0, 1, 2);
      writeWithLearnerAsLeader(writers, "all nodes are killed; your Raft leads again");
    }
    Set<String> keys = writers.acknowledged();
    for (Member member : members) {
      readBack(member, keys);
    }
    OptionalInt byEtcdctl = writers.byEtcdctl();
    out.accept(
        keys.size()
            + " acknowledged writes ("
            + (byEtcdctl.isPresent() ? byEtcdctl.getAsInt() + " by etcdctl" : "no etcdctl found")
            + "), all read back from every node: no write was lost.");
  }

  private void start(int... nodes) throws InterruptedException {
    for (int node : nodes) {
      layout.server(node + 1).start(commands.get(node));
    }
    for (int node : nodes) {
      await(
          "n" + (node + 1) + " has found a leader",
          () -> probes.get(node).status().filter(status -> status.getLeader() != 0).isPresent());
    }
  }

  private void kill(int... nodes) {
    for (int node : nodes) {
      layout.server(node + 1).signalKill();
    }
    for (int node : nodes) {
      layout.server(node + 1).awaitExit();
    }
  }

  /**
   * Makes n1 the leader and waits for a batch of writes to be acknowledged. Starts over if n1 loses
   * its leadership in the meantime.
   */
  private void writeWithLearnerAsLeader(Writers writers, String stage) throws InterruptedException {
    for (int tries = 0; tries < 5; tries++) {
      await("your node is the leader", this::handOver);
      long term = termLedBy(0);
      write(writers);
      if (term != 0 && termLedBy(0) == term) {
        report(writers, stage);
        return;
      }
    }
    throw new UnavailableException(
        "your node lost its leadership five times, although no fault was injected");
  }

  private long termLedBy(int node) {
    return probes
        .get(node)
        .status()
        .filter(status -> status.getLeader() == status.getHeader().getMemberId())
        .map(StatusResponse::getRaftTerm)
        .orElse(0L);
  }

  /** Asks the current leader to transfer leadership to n1, and returns whether n1 is the leader. */
  private boolean handOver() {
    Optional<StatusResponse> learner = probes.getFirst().status();
    for (int node = 1; node < probes.size() && learner.isPresent(); node++) {
      if (termLedBy(node) != 0) {
        moveLeader(layout.member(node + 1), learner.get().getHeader().getMemberId());
      }
    }
    return termLedBy(0) != 0;
  }

  private static void moveLeader(Member leader, long target) {
    ManagedChannel channel = Connector.CLEAR_TEXT.grpc(leader.endpoint()).build();
    try {
      var _ =
          MaintenanceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(5, TimeUnit.SECONDS)
              .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(target).build());
    } catch (StatusRuntimeException _) {
      // The caller checks which node leads, and retries.
    } finally {
      channel.shutdownNow();
    }
  }

  private void write(Writers writers) throws InterruptedException {
    int goal = writers.count() + WRITES_PER_STAGE;
    int before = writers.byEtcdctl().orElse(0);
    await(
        "the writes are acknowledged",
        () -> writers.count() >= goal && writers.byEtcdctl().orElse(before + 1) > before);
  }

  private void report(Writers writers, String stage) {
    long term = Math.max(termLedBy(0), Math.max(termLedBy(1), termLedBy(2)));
    out.accept(
        String.format(Locale.ROOT, "  ok  %-52s term %d, %d writes", stage, term, writers.count()));
  }

  private void await(String goal, BooleanSupplier condition) throws InterruptedException {
    group.await(goal, TIMEOUT, POLL_INTERVAL, condition::getAsBoolean);
  }

  private static void readBack(Member member, Set<String> keys) {
    Set<String> lost = new TreeSet<>(keys);
    var config = KvClientConfig.of(List.of(member.endpoint())).withTimeout(TIMEOUT);
    try (KvClient client = KvClient.connect(config)) {
      var all =
          RangeRequest.newBuilder()
              .setKey(KvClient.bytes(Writers.PREFIX))
              .setRangeEnd(KvClient.bytes(Writers.PREFIX + "~"));
      KvClient.join(client.range(all.build())).getKvsList().stream()
          .filter(found -> found.getKey().equals(found.getValue()))
          .forEach(found -> lost.remove(found.getKey().toStringUtf8()));
    }
    if (!lost.isEmpty()) {
      throw new UnavailableException(
          member.name()
              + " is missing "
              + lost.size()
              + " acknowledged keys, such as "
              + lost.iterator().next());
    }
  }
}
