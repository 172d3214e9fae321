package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.Layout.Member;
import dev.trimaran.client.local.NodeProcess;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran down}. */
@Command(
    name = "down",
    description = "Stops the nodes of a local cluster and keeps their data.",
    footer = {"", "Examples:", "  trimaran down", "  trimaran down --timeout 10 --force"},
    mixinStandardHelpOptions = true)
public final class DownCommand implements Callable<Integer> {

  /** Interval between checks of whether the processes have exited. */
  private static final long POLL_MILLIS = 20;

  /** How long to wait for a killed process to exit. This does not depend on {@code --timeout}. */
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

  private final Console console;

  @Mixin private final DirectoryOption directory = new DirectoryOption();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Option(
      names = "--timeout",
      converter = Converters.Wait.class,
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "Time to wait for a graceful shutdown, in seconds (default: 30).")
  Duration timeout = Duration.ofSeconds(30);

  @Option(names = "--force", description = "Kill nodes that are still running after the timeout.")
  boolean force;

  public DownCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    WritableDirectory cluster = directory.open();
    Map<Member, ProcessHandle> running = new LinkedHashMap<>();
    List<Member> members = cluster.requireLayout().members();
    try (FileChannel _ = cluster.lockFaults()) {
      for (Member member : members) {
        ProcessFaults.endFault(cluster, member);
      }
    }
    for (Member member : members) {
      NodeProcess process = cluster.process(member);
      process.running().ifPresent(handle -> running.put(member, handle));
      if (process.state() == NodeProcess.State.DEAD) {
        process.deletePidFile();
      }
    }
    running.values().forEach(ProcessHandle::destroy);
    Map<Member, ProcessHandle> stillRunning = await(cluster, running, timeout);
    if (force && !stillRunning.isEmpty()) {
      stillRunning.values().forEach(ProcessHandle::destroyForcibly);
      stillRunning = await(cluster, running, KILL_TIMEOUT);
    }
    List<String> stopped = new ArrayList<>();
    for (Member member : running.keySet()) {
      if (!stillRunning.containsKey(member)) {
        cluster.process(member).deletePidFile();
        stopped.add(member.name());
      }
    }
    if (!stillRunning.isEmpty()) {
      String names = String.join(", ", stillRunning.keySet().stream().map(Member::name).toList());
      throw TrimaranException.failed(
          "STILL_RUNNING",
          names
              + " did not stop within "
              + BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString()
              + " s",
          "run trimaran down --force to kill the remaining nodes");
    }
    String line =
        stopped.isEmpty()
            ? "nothing was running in " + cluster.path()
            : "stopped " + String.join(", ", stopped);
    output.on(console).result(Map.of("stopped", stopped), line);
    return ExitCode.OK.number();
  }

  /**
   * Waits until all nodes have stopped or the timeout expires, and returns the nodes still running.
   */
  private Map<Member, ProcessHandle> await(
      WritableDirectory cluster, Map<Member, ProcessHandle> running, Duration limit)
      throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    Map<Member, ProcessHandle> remaining = new LinkedHashMap<>(running);
    while (true) {
      remaining
          .entrySet()
          .removeIf(entry -> !cluster.process(entry.getKey()).isRunning(entry.getValue()));
      if (remaining.isEmpty() || System.nanoTime() >= deadline) {
        return remaining;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
