package dev.trimaran.server.cluster;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;

/** The base of test fixtures that start and stop individual nodes. n1 to n3 are the founders. */
public abstract class NumberedServers implements AutoCloseable {

  protected final ServerGroup group;
  protected final ClusterLayout layout;
  private final Duration timeout;
  private final Duration pollInterval;

  protected NumberedServers(
      Path directory, Set<Role> roles, Duration timeout, Duration pollInterval) throws IOException {
    this.group = ServerGroup.in(directory, "test");
    this.layout = new ClusterLayout(group, 3, roles);
    this.timeout = timeout;
    this.pollInterval = pollInterval;
  }

  public int port(int node, Port port) {
    return layout.port(node, port);
  }

  public String address(int node, Port port) {
    return layout.address(node, port);
  }

  /** Shuts nodes down gracefully and at the same time, and waits for them to exit. */
  public void stop(int... nodes) {
    for (int node : nodes) {
      layout.server(node).signalStop();
    }
    for (int node : nodes) {
      awaitExit(node);
    }
  }

  /** Waits for a node to exit, and returns its exit code. */
  public int awaitExit(int node) {
    return layout.server(node).awaitExit(timeout);
  }

  /** Polls until the condition holds. Fails at once if a node has exited unexpectedly. */
  public void await(String goal, ServerGroup.Condition<Exception> condition) throws Exception {
    group.await(goal, timeout, pollInterval, condition);
  }

  /** Waits until {@code /readyz} succeeds on each of the ports. */
  protected void awaitReadyOn(int node, Port... ports) throws Exception {
    await(
        "n" + node + " is ready",
        () ->
            Stream.of(ports)
                .map(port -> Connector.CLEAR_TEXT.httpStatus(address(node, port), "/readyz"))
                .allMatch(status -> status / 100 == 2));
  }

  @Override
  public void close() {
    group.close();
  }
}
