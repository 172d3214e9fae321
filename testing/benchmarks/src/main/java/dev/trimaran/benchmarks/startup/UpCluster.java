package dev.trimaran.benchmarks.startup;

import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Three nodes that {@code trimaran up} starts. They outlive that command, so its group cannot kill
 * them.
 */
final class UpCluster implements AutoCloseable {
  static final int NODES = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final Launcher launcher;
  private final ServerGroup group;
  private final Path cluster;
  private final int portBase;
  private final Thread killer = new Thread(this::kill);

  UpCluster(Launcher launcher, ServerGroup group) throws IOException {
    this.launcher = launcher;
    this.group = group;
    cluster = group.directory().resolve("cluster");
    portBase = FreePorts.pickBase();
    Runtime.getRuntime().addShutdownHook(killer);
  }

  void start(String... flags) throws IOException {
    group.run(
        launcher
            .command("up")
            .with("--dir", cluster.toString(), "--port-base", "" + portBase)
            .with(flags),
        TIMEOUT);
  }

  void checkRunning() throws IOException {
    if (nodes().size() != NODES) {
      throw new IOException("up has exited, but " + nodes().size() + " nodes are running");
    }
  }

  List<Long> pids() {
    return nodes().stream().map(ProcessHandle::pid).toList();
  }

  @Override
  public void close() {
    kill();
    Runtime.getRuntime().removeShutdownHook(killer);
  }

  /** Returns the running nodes, whose process IDs {@code up} writes into their directories. */
  private List<ProcessHandle> nodes() {
    List<ProcessHandle> nodes = new ArrayList<>();
    for (int node = 1; node <= NODES; node++) {
      Path file = cluster.resolve("n" + node).resolve("process");
      try (Stream<String> lines = Files.exists(file) ? Files.lines(file) : Stream.empty()) {
        lines.findFirst().map(Long::parseLong).flatMap(ProcessHandle::of).ifPresent(nodes::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return nodes;
  }

  private void kill() {
    List<ProcessHandle> nodes = nodes();
    nodes.forEach(ProcessHandle::destroyForcibly);
    // The wait is short, because a killed orphan counts as alive until init has reaped it.
    CompletableFuture.allOf(
            nodes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, 500, TimeUnit.MILLISECONDS)
        .join();
  }
}
