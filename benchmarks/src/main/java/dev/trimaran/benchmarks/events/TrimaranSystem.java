package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.benchmarks.process.ProgramVersion;
import dev.trimaran.benchmarks.process.ServerProcess;
import dev.trimaran.benchmarks.process.TempDirectory;
import dev.trimaran.chaos.process.cluster.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A Trimaran event store with one or three nodes. All requests are sent to the leader over
 * KurrentDB's protocol. A writer uses either one {@code BatchAppend} call for all appends or one
 * {@code Append} call per append.
 */
final class TrimaranSystem implements EventSystem {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration FILL_TIMEOUT = Duration.ofMinutes(10);
  private static final int MAX_CONNECTIONS = 16;

  private final TempDirectory scratch;
  private final List<Integer> ports;
  private final boolean usesCallPerAppend;
  private final List<ServerProcess> processes = new ArrayList<>();
  private final LoadGenerator generator = new LoadGenerator();
  private String leader = "";
  private EventsPlan plan = EventsPlan.none();
  private int runs;

  private TrimaranSystem(TempDirectory scratch, List<Integer> ports, boolean usesCallPerAppend) {
    this.scratch = scratch;
    this.ports = ports;
    this.usesCallPerAppend = usesCallPerAppend;
  }

  /**
   * Returns the Trimaran event store.
   *
   * @param launcher the path of the launcher, or empty for the launcher that started this process
   * @param usesCallPerAppend whether each append is a separate gRPC call
   */
  static EventProgram program(String name, String launcher, int nodes, boolean usesCallPerAppend)
      throws IOException {
    String path = ProgramVersion.launcher(launcher);
    String version = ProgramVersion.firstLine(List.of(path, "--version"));
    return new EventProgram(
        name, version + ", nodes: " + nodes, () -> start(path, nodes, usesCallPerAppend));
  }

  private static TrimaranSystem start(String launcher, int nodes, boolean usesCallPerAppend)
      throws IOException, InterruptedException {
    TempDirectory scratch = TempDirectory.create("trimaran-bench-events-");
    List<Integer> picked = FreePorts.pick(2 * nodes);
    List<Integer> ports = picked.subList(0, nodes);
    var system = new TrimaranSystem(scratch, ports, usesCallPerAppend);
    try {
      for (int i = 0; i < nodes; i++) {
        system.processes.add(
            ServerProcess.start(
                commandLine(launcher, i, picked, scratch.directory()),
                scratch.directory().resolve("n" + (i + 1) + ".log")));
      }
      system.leader = system.awaitLeader();
      return system;
    } catch (IOException | InterruptedException | RuntimeException e) {
      scratch.keep();
      system.close();
      throw e;
    }
  }

  private static List<String> commandLine(
      String launcher, int node, List<Integer> ports, Path directory) {
    int nodes = ports.size() / 2;
    String members =
        Stream.iterate(0, i -> i < nodes, i -> i + 1)
            .map(i -> "n" + (i + 1) + "=127.0.0.1:" + ports.get(nodes + i))
            .reduce((a, b) -> a + "," + b)
            .orElseThrow();
    String name = "n" + (node + 1);
    return List.of(
        launcher,
        "server",
        "--roles",
        "events",
        "--name",
        name,
        "--data-dir",
        directory.resolve(name).toString(),
        "--events-listen",
        "127.0.0.1:" + ports.get(node),
        "--listen-peer",
        "127.0.0.1:" + ports.get(nodes + node),
        "--initial-cluster",
        members);
  }

  private String awaitLeader() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (true) {
      for (int port : ports) {
        if (isLeader(port)) {
          return "127.0.0.1:" + port;
        }
      }
      for (ServerProcess process : processes) {
        if (!process.isAlive() || System.nanoTime() > deadline) {
          throw new IOException(
              "did not start; its output is in " + process.log() + process.tail());
        }
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** Returns whether the node's {@code /info} page reports it as the leader. */
  private static boolean isLeader(int port) throws InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/info"))
              .timeout(PROBE_TIMEOUT)
              .build();
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      return answer.statusCode() == 200 && answer.body().toLowerCase().contains("leader");
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public boolean supports(EventRow row) {
    return true;
  }

  @Override
  public void fill(EventsPlan newPlan) throws IOException, InterruptedException {
    this.plan = newPlan;
    LoadResult filled =
        generator.runCalls(
            new Fill(newPlan.dataBytes()),
            shape(Math.min(MAX_CONNECTIONS, newPlan.filledStreams())),
            newPlan.filledStreams(),
            FILL_TIMEOUT);
    if (filled.errors() > 0) {
      throw new IOException("an append was rejected: " + filled.firstError());
    }
  }

  /**
   * Decides how many connections the clients use. Each client gets its own connection, up to a
   * maximum of 16 connections. Sharing is minimized because all appends in flight on one connection
   * must fit into the server's HTTP/2 flow-control window.
   */
  private LoadShape shape(int clients) {
    return new LoadShape(List.of(leader), Math.min(clients, MAX_CONNECTIONS), clients);
  }

  @Override
  public LoadResult run(EventRow row, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    runs++;
    return generator.run(workload(row), shape(row.clients()), ramp, window, probe);
  }

  private Workload workload(EventRow row) {
    return switch (row.kind()) {
      case APPEND ->
          usesCallPerAppend
              ? new AppendCalls("run" + runs, row.clients(), row.events(), plan.dataBytes())
              : new BatchAppends("run" + runs, row.clients(), row.events(), plan.dataBytes());
      case READ -> new Reads(plan.filledStreams(), row.events(), plan.dataBytes(), row.clients());
      case CATCH_UP -> new Reads(0, row.events(), plan.dataBytes(), row.clients());
    };
  }

  @Override
  public List<Long> pids() {
    return processes.stream().map(ServerProcess::pid).toList();
  }

  @Override
  public Path keepFiles() {
    return scratch.keep();
  }

  @Override
  public void close() throws IOException {
    generator.close();
    processes.forEach(ServerProcess::requestStop);
    processes.forEach(ServerProcess::stop);
    scratch.close();
  }
}
