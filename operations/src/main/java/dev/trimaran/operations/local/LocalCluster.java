package dev.trimaran.operations.local;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.retry.Retry;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.fault.ProcessFaults;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Starts and stops the local cluster in a directory. */
public final class LocalCluster {

  /** How long to wait for a killed process to exit. */
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

  private static final Retry POLL = Retry.every(Duration.ofMillis(20));

  /**
   * The state of a cluster whose nodes are ready.
   *
   * @param started the names of the nodes that the call started
   * @param leader the name of the key-value store's leader
   * @param hasDashboard false if another program uses the first node's dashboard port
   */
  public record Ready(List<String> started, String leader, long term, boolean hasDashboard) {}

  private final WritableDirectory cluster;
  private final ProgressListener progress;

  public LocalCluster(Path directory, ProgressListener progress) {
    this.cluster = new WritableDirectory(directory);
    this.progress = progress;
  }

  /**
   * Creates the cluster or starts its stopped nodes, adds or removes nodes to reach the requested
   * size, and waits until all nodes are ready.
   *
   * @param confirmation is called with a description before nodes are removed and their data is
   *     deleted, and throws an exception to prevent that
   */
  public Ready up(UpOptions options, Consumer<String> confirmation)
      throws IOException, InterruptedException {
    options.ring().check(options.flags().given());
    cluster.requireRestored();
    if (options.security().appliesTo(cluster)) {
      options.security().check(options.flags().given().words());
    } else {
      options.security().requireNeverSecured(cluster);
    }
    try (FileChannel _ = cluster.lock()) {
      return new ClusterStart(cluster, options, progress).run(confirmation);
    }
  }

  /**
   * Stops the running nodes gracefully, keeps their data, and returns their names.
   *
   * @param force whether to kill the nodes that are still running after the timeout, instead of
   *     failing
   */
  public List<String> down(Duration timeout, boolean force)
      throws IOException, InterruptedException {
    List<Member> members = cluster.requireLayout().members();
    ProcessFaults.endFaults(cluster, members);
    List<Member> running = members.stream().filter(cluster::isRunning).toList();
    for (Member member : running) {
      cluster.process(member).stop();
    }
    List<Member> remaining = awaitExit(running, timeout);
    if (force) {
      remaining = kill(remaining);
    }
    for (Member member : members) {
      if (cluster.process(member).state() == NodeProcess.State.DEAD) {
        cluster.process(member).deletePidFile();
      }
    }
    if (!remaining.isEmpty()) {
      throw TrimaranException.failed(
          "STILL_RUNNING",
          String.join(", ", remaining.stream().map(Member::name).toList())
              + " did not stop within "
              + BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString()
              + " s",
          "run trimaran down --force to kill the remaining nodes");
    }
    return running.stream().map(Member::name).toList();
  }

  private List<Member> kill(List<Member> members) throws InterruptedException {
    members.forEach(
        member -> cluster.process(member).running().ifPresent(ProcessHandle::destroyForcibly));
    return awaitExit(members, KILL_TIMEOUT);
  }

  /** Returns the nodes that are still running after the timeout. */
  private List<Member> awaitExit(List<Member> members, Duration timeout)
      throws InterruptedException {
    POLL.within(timeout).until(() -> members.stream().noneMatch(cluster::isRunning));
    return members.stream().filter(cluster::isRunning).toList();
  }

  /** Kills all processes of the cluster and deletes its directory. */
  public void destroy() throws IOException, InterruptedException {
    try (FileChannel _ = cluster.lockFaults()) {
      List<Member> members = cluster.layout().map(Layout::members).orElse(List.of());
      cluster.deleteLayout(); // A fault command waiting for the lock then finds no cluster.
      for (Member member : members) {
        ProcessFaults.stopTimer(cluster.timer(member));
      }
      kill(members);
    }
    WritableDirectory.clear(cluster.path());
  }
}
