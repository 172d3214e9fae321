package dev.trimaran.benchmarks.library;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.child.ApiCalls;
import dev.trimaran.benchmarks.library.child.ApiCalls.Operation;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.library.child.TrimaranApi;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench api}. */
@Command(
    name = "api",
    mixinStandardHelpOptions = true,
    description =
        "Compares the locks and the distributed cache of the Java API with Hazelcast, and the locks"
            + " with Curator on ZooKeeper. Programs: trimaran, released, hazelcast, curator.",
    footer = {"", "Example:", "  trimaran bench api --against hazelcast --rows get,put"})
public final class ApiCommand extends LibraryCommand {

  private static final String HAZELCAST = "hazelcast";
  private static final String CURATOR = "curator";
  private static final Row IDLE = Row.of("three idle members", Metric.HEAP, Metric.RESIDENT);

  /** The access to the JDK that Hazelcast requests for its best performance. */
  private static final List<String> HAZELCAST_FLAGS =
      List.of(
          "--add-modules=java.se",
          "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-opens=java.management/sun.management=ALL-UNNAMED",
          "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

  private record Workload(Operation operation, int threads) {
    Row row() {
      return Row.of(operation.label() + ", " + Row.count(threads, "thread"), Metric.PER_SECOND)
          .with(Map.of("operation", operation.toString(), "threads", threads));
    }
  }

  @Option(
      names = "--rows",
      paramLabel = "NAME",
      split = ",",
      description =
          "Comma-separated list of the operations to measure: ${COMPLETION-CANDIDATES} (default: all).")
  private List<Operation> operations = List.of(Operation.values());

  @Option(
      names = "--threads",
      paramLabel = "N",
      split = ",",
      description = "Comma-separated list of thread counts (default: 1,16).")
  private List<Integer> threads = List.of(1, 16);

  public ApiCommand() {
    super(
        TrimaranApi.class,
        List.of(
            new Library(HAZELCAST, "hazelcast", "HazelcastApi", HAZELCAST_FLAGS),
            new Library(CURATOR, "curator-recipes", "CuratorApi")));
  }

  @Override
  protected Contender contender(String name) throws IOException {
    Contender library = super.contender(name);
    String durability =
        switch (name) {
          case HAZELCAST ->
              ". A FencedLock is in the memory of a majority, and never on disk. An IMap has one"
                  + " synchronous backup in memory, and is written with set(). Its near cache"
                  + " holds objects";
          case CURATOR ->
              " with "
                  + jarVersion("zookeeper")
                  + ". A majority syncs each lock and unlock of an InterProcessMutex to disk";
          default ->
              ". A majority syncs each lock and unlock to disk. A cache write waits for a second"
                  + " replica in memory, and a read is served by the primary";
        };
    return new Contender(library.version() + durability, true, library.body());
  }

  private List<Workload> workloads() {
    requireRange("--threads", threads, 1, ApiCalls.KEYS);
    List<Workload> workloads =
        operations.stream()
            .flatMap(operation -> threads.stream().map(count -> new Workload(operation, count)))
            .filter(each -> each.operation() != Operation.CONTENDED || each.threads() > 1)
            .distinct()
            .toList();
    Checks.argument(!workloads.isEmpty(), "a contended lock needs --threads of 2 or more");
    return workloads;
  }

  @Override
  protected List<Row> rows() {
    List<Row> rows = new ArrayList<>(workloads().stream().map(Workload::row).toList());
    rows.add(IDLE);
    return rows;
  }

  @Override
  Child.Kind kind() {
    return Child.Kind.API;
  }

  @Override
  void measure(String program, ChildJvm child, Turn turn) throws IOException, InterruptedException {
    boolean hasCache = !program.equals(CURATOR);
    if (hasCache) {
      long heap = Long.parseLong(child.ask(ApiCalls.IDLE_HEAP));
      turn.record(
          IDLE, Phase.WARM, Map.of(Metric.HEAP, heap, Metric.RESIDENT, child.residentBytes()));
    }
    List<Workload> supported =
        workloads().stream().filter(each -> hasCache || each.operation().isLock()).toList();
    turn.markReady();
    for (Workload workload : supported) {
      child.ask(workload.operation().name()); // Loads the data before the rows share the time.
    }
    turn.measure(
        supported,
        Workload::row,
        (workload, ramp, window, probe) -> {
          child.ask(workload.operation().name());
          return child.measure(workload.threads(), ramp, window, probe);
        });
  }

  @Override
  protected String method() {
    return "Three members and the application in one JVM, connected over loopback. The threads share"
        + " the first member's API or one Curator client, and any member may be the leader. Each"
        + " thread has its own lock, except in the contended row. The caches hold 1,000 String keys"
        + " with 64-character values. Mutual exclusion, every value read and the near cache's hit"
        + " count are verified. Idle memory is that of the whole JVM after one lock, one put and a"
        + " full garbage collection.";
  }
}
