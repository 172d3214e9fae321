package dev.trimaran.operations.local.fault;

import dev.trimaran.base.file.Platform;
import dev.trimaran.base.hosting.Launcher;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.retry.Retry;
import dev.trimaran.operations.local.directory.SavedFlags;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import dev.trimaran.operations.local.process.Spawner;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Kills and pauses the processes of a local cluster. Each fault is ended by a timer: a separate
 * process that sleeps and then runs {@code trimaran fault resume}.
 */
public final class ProcessFaults {

  private static final Retry POLL = Retry.every(Duration.ofMillis(5));

  private final WritableDirectory cluster;

  ProcessFaults(WritableDirectory cluster) {
    this.cluster = cluster;
  }

  void kill(Member member, long seconds) throws IOException, InterruptedException {
    ProcessHandle process = requireRunning(member);
    resumeAfter(member, seconds);
    process.destroyForcibly();
    // The next command, such as up, must not find the node still running.
    POLL.until(() -> cluster.process(member).running().isEmpty());
  }

  void pause(Member member, long seconds) throws IOException, InterruptedException {
    if (Platform.isWindows()) {
      throw TrimaranException.usage(
          "Windows cannot pause a process",
          "use trimaran fault kill or trimaran fault cut, or run the cluster in WSL");
    }
    ProcessHandle process = requireRunning(member);
    resumeAfter(member, seconds);
    signal(process, "STOP");
  }

  void restart(Member member) throws IOException, InterruptedException {
    List<String> serverFlags = SavedFlags.read(cluster, List.of(member)).of(member).words();
    NodeProcess process = cluster.process(member);
    process.running().ifPresent(ProcessHandle::destroyForcibly);
    POLL.until(() -> process.running().isEmpty());
    endFault(cluster, member);
    new Spawner(cluster, cluster.requireLayout(), serverFlags).start(member);
  }

  /** Ends a kill or pause fault. A node that crashed without an injected fault is not restarted. */
  void resume(Member member) throws IOException, InterruptedException {
    if (endFault(cluster, member) && cluster.process(member).state() == NodeProcess.State.DEAD) {
      restart(member);
    }
  }

  /**
   * Cancels the restarts that would end kill faults, and wakes paused nodes so that they can exit.
   */
  public static void endFaults(WritableDirectory cluster, List<Member> members)
      throws IOException, InterruptedException {
    try (FileChannel _ = cluster.lockFaults()) {
      for (Member member : members) {
        if (endFault(cluster, member)) {
          long atMs = Instant.now().toEpochMilli();
          new FaultLog(cluster.path())
              .add(new FaultLog.Entry(atMs, Fault.Kind.resume.name(), member.name(), "", 0));
        }
      }
    }
  }

  /**
   * Stops the node's timer and resumes the node if it is paused. Returns false if the node has no
   * fault.
   */
  private static boolean endFault(WritableDirectory cluster, Member member)
      throws IOException, InterruptedException {
    if (!stopTimer(cluster.timer(member))) {
      return false;
    }
    Optional<ProcessHandle> process = cluster.process(member).running();
    if (process.isPresent() && !Platform.isWindows()) {
      signal(process.get(), "CONT");
    }
    return true;
  }

  public static boolean stopTimer(NodeProcess timer) throws IOException {
    boolean isSet = timer.state() != NodeProcess.State.STOPPED;
    timer
        .running()
        .filter(shell -> !shell.equals(ProcessHandle.current()))
        .ifPresent(shell -> {
          List<ProcessHandle> sleeping = shell.children().toList();
          shell.destroyForcibly();
          sleeping.forEach(ProcessHandle::destroyForcibly);
        });
    timer.deletePidFile();
    return isSet;
  }

  private void resumeAfter(Member member, long seconds) throws IOException {
    stopTimer(cluster.timer(member));
    String directory = cluster.path().toAbsolutePath().toString();
    List<String> resume = List.of("fault", "resume", member.name(), "--dir", directory);
    List<String> words = new ArrayList<>(Launcher.command(Spawner.launcher(), resume));
    if (Platform.isWindows()) {
      words.add(1, "-Dtrimaran.delay-seconds=" + seconds);
    } else {
      words.addAll(0, List.of("sh", "-c", "sleep \"$0\" && exec \"$@\"", Long.toString(seconds)));
      words.addAll(0, Spawner.newSessionPrefix());
    }
    cluster.timer(member).record(Spawner.startDetached(words, cluster.log(member)).toHandle());
  }

  private ProcessHandle requireRunning(Member member) {
    return cluster.process(member).running().orElseThrow(() -> notRunning(member));
  }

  static TrimaranException notRunning(Member member) {
    return TrimaranException.wrongState(
        "NOT_RUNNING",
        member.name() + " is not running or does not respond",
        "run trimaran fault heal or trimaran up");
  }

  private static void signal(ProcessHandle process, String name)
      throws IOException, InterruptedException {
    new ProcessBuilder("sh", "-c", "kill -s \"$0\" \"$1\"", name, Long.toString(process.pid()))
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }
}
