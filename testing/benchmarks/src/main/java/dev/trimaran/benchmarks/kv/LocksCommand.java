package dev.trimaran.benchmarks.kv;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.ChildJvm;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.library.child.RemoteLocks;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran bench locks}. */
@Command(
    name = "locks",
    mixinStandardHelpOptions = true,
    description =
        "Measures the Java API's lock with a new client and new servers. Programs: trimaran, trimaran-grpc"
            + " (without plain frames), released (with its own client), etcd.",
    footer = {"", "Example:", "  trimaran bench locks --against etcd"})
public final class LocksCommand extends KvSuiteCommand {
  private static final String GRPC = "trimaran-grpc";
  private static final Row ROW = Row.of("lock and unlock, 1 thread", Metric.PER_SECOND);

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Override
  public List<String> programs() {
    return Stream.concat(super.programs().stream(), Stream.of(GRPC)).toList();
  }

  /** The client has a JIT compiler, even if the servers have none. */
  @Override
  protected Contender contender(String name) throws IOException {
    Contender servers = super.contender(name);
    return new Contender(servers.version(), true, servers.body());
  }

  @Override
  protected List<Row> rows() {
    Checks.argument(!isSpecified("--value"), "a lock has no value; remove --value");
    return List.of(ROW);
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), null, 0.0);
  }

  @Override
  protected String method() {
    return "One thread of a new JVM locks and unlocks one name on "
        + nodes
        + " new servers, which sync each write to"
        + " disk. The client knows all addresses, and connects during the measurement.";
  }

  @Override
  void measure(Program program, Turn turn) throws IOException, InterruptedException {
    ServerGroup group = turn.newGroup();
    Cluster cluster = Cluster.start(program, group, nodes, false);
    List<String> flags =
        List.of(
            "-D" + RemoteLocks.ENDPOINTS + "=" + String.join(",", cluster.endpoints()),
            "-Dtrimaran.grpc-only=" + turn.program().equals(GRPC));
    var child =
        new ChildJvm(
            group,
            Child.Kind.API,
            launcher(turn.program()).classPath(),
            RemoteLocks.class.getName(),
            flags);
    turn.markReady();
    turn.measure(
        List.of(ROW),
        row -> row,
        (_, ramp, window, probe) -> child.measure(1, ramp, window, probe));
  }
}
