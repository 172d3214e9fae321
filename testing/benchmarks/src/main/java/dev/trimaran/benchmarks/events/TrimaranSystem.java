package dev.trimaran.benchmarks.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A Trimaran event store with one or three nodes. All requests are sent to the leader over
 * KurrentDB's protocol. A writer uses either one {@code BatchAppend} call for all appends or one
 * {@code Append} call per append.
 */
final class TrimaranSystem implements EventSystem {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final int MAX_CONNECTIONS = 16;

  private final ServerGroup group;
  private final Program program;
  private final int nodes;
  private final boolean usesCallPerAppend;
  private EventData data;
  private final LoadGenerator generator = new LoadGenerator();
  private String leader = "";
  private int runs;

  TrimaranSystem(
      ServerGroup group, Launcher launcher, int nodes, boolean usesCallPerAppend, EventData data) {
    this.group = group;
    this.program = launcher.command("server");
    this.nodes = nodes;
    this.usesCallPerAppend = usesCallPerAppend;
    this.data = data;
  }

  @Override
  public void start() throws InterruptedException {
    var layout = new ClusterLayout(group, nodes, Set.of(Role.EVENTS));
    layout.founders().forEach(node -> layout.server(node).start(layout.founder(node, program)));
    group.await("the event store has a leader", START_TIMEOUT, () -> findLeader(layout));
  }

  /** Sets {@link #leader} and returns true if a node reports itself as the leader. */
  private boolean findLeader(ClusterLayout layout) {
    for (int node : layout.founders()) {
      if (isLeader(layout.address(node, Port.EVENTS))) {
        leader = layout.address(node, Port.EVENTS);
        return true;
      }
    }
    return false;
  }

  /** Returns whether the node's {@code /info} page reports it as the leader. */
  private static boolean isLeader(String endpoint) {
    try (var page = Connector.CLEAR_TEXT.http(endpoint, "/info").getInputStream()) {
      return new String(page.readAllBytes(), UTF_8).toLowerCase(Locale.ROOT).contains("leader");
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void fill() throws IOException, InterruptedException {
    fillFrom(0);
  }

  @Override
  public void grow(EventData larger) throws IOException, InterruptedException {
    int existing = data.filledStreams();
    data = larger;
    fillFrom(existing);
  }

  private void fillFrom(int firstStream) throws IOException, InterruptedException {
    int streams = data.filledStreams() - firstStream;
    LoadResult filled =
        generator.runCalls(
            new Fill(data.dataBytes(), firstStream),
            shape(Math.min(MAX_CONNECTIONS, streams)),
            streams,
            Duration.ofSeconds(60 + data.logEvents() / 5_000));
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

  String leader() {
    return leader;
  }

  LoadResult runOneClient(
      Workload workload, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    return generator.run(workload, shape(1), ramp, window, probe);
  }

  private Workload workload(EventRow row) {
    return switch (row.kind()) {
      case APPEND ->
          usesCallPerAppend
              ? new AppendCalls("run" + runs, row.clients(), row.events(), data.dataBytes())
              : new BatchAppends("run" + runs, row.clients(), row.events(), data.dataBytes());
      case CONDITION -> throw new IllegalArgumentException("unsupported workload: " + row.name());
      case READ -> new Reads(data.filledStreams(), row.events(), data.dataBytes(), row.clients());
      case CATCH_UP -> new Reads(0, row.events(), data.dataBytes(), row.clients());
    };
  }

  @Override
  public void close() {
    generator.close();
  }
}
