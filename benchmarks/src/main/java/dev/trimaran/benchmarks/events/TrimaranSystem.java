package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.benchmarks.process.ProgramVersion;
import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

  private final ServerGroup group;
  private final boolean usesCallPerAppend;
  private final LoadGenerator generator = new LoadGenerator();
  private String leader = "";
  private EventsPlan plan = EventsPlan.none();
  private int runs;

  private TrimaranSystem(ServerGroup group, boolean usesCallPerAppend) {
    this.group = group;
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
    var system = new TrimaranSystem(ServerGroup.temporary("bench-events"), usesCallPerAppend);
    try {
      system.launch(
          new Program("trimaran", List.of(launcher, "server"), Map.of(), Program.Flags.EVENTS),
          nodes);
      return system;
    } catch (InterruptedException | RuntimeException e) {
      system.close();
      throw e;
    }
  }

  private void launch(Program program, int nodes) throws InterruptedException {
    var layout = new ClusterLayout(group, nodes, Set.of(Role.EVENTS));
    layout.founders().forEach(node -> layout.server(node).start(layout.founder(node, program)));
    group.await("the event store has a leader", START_TIMEOUT, () -> findLeader(layout));
  }

  /** Sets {@link #leader} and returns true if a node reports itself as the leader. */
  private boolean findLeader(ClusterLayout layout) throws InterruptedException {
    for (int node : layout.founders()) {
      if (isLeader(layout.port(node, Port.EVENTS))) {
        leader = layout.address(node, Port.EVENTS);
        return true;
      }
    }
    return false;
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
    return group.pids();
  }

  @Override
  public Path keepFiles() {
    return group.keepFiles();
  }

  @Override
  public void close() {
    try (group) {
      generator.close();
      group.shutDown();
    }
  }
}
