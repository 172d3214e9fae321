package dev.trimaran.operations.local.restore;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Restores the nodes of a new cluster from a backup. Each node is restored by its own process, and
 * the processes run concurrently. If one process fails, the others are stopped, because the cluster
 * needs all of its nodes.
 */
final class ClusterRestore {

  /** Starts a process that restores one node and then exits. */
  interface Starter {
    Process start(Member member) throws IOException;
  }

  private final WritableDirectory cluster;
  private final Starter starter;

  ClusterRestore(WritableDirectory cluster, Starter starter) {
    this.cluster = cluster;
    this.starter = starter;
  }

  /**
   * Restores the nodes and returns when all have finished.
   *
   * @throws TrimaranException if a node cannot be restored; all processes have exited by then
   */
  void run(List<Member> members) throws IOException, InterruptedException {
    Map<Member, Process> processes = new LinkedHashMap<>();
    BlockingQueue<Member> exited = new LinkedBlockingQueue<>();
    try {
      for (Member member : members) {
        Process process = starter.start(member);
        processes.put(member, process);
        var _ = process.onExit().thenRun(() -> exited.add(member));
      }
      for (int i = 0; i < members.size(); i++) {
        Member next = exited.take();
        if (!isRestored(processes, next)) {
          throw failure(next, processes);
        }
      }
    } finally {
      // A process can still be running here only if the restore has failed. Its data is then
      // useless, so the process does not need a graceful shutdown.
      processes.values().forEach(Process::destroyForcibly);
      processes.values().forEach(process -> process.onExit().join());
    }
  }

  private static boolean isRestored(Map<Member, Process> processes, Member member) {
    Process process = processes.get(member);
    return process != null && !process.isAlive() && process.exitValue() == 0;
  }

  private TrimaranException failure(Member failed, Map<Member, Process> processes)
      throws IOException {
    List<String> lines = cluster.logLines(failed);
    String reason = lines.isEmpty() ? "the process exited without any output" : lines.getLast();
    List<String> restored = new ArrayList<>();
    List<String> stopped = new ArrayList<>();
    for (Member member : processes.keySet()) {
      if (isRestored(processes, member)) {
        restored.add(member.name());
      } else if (!member.equals(failed)) {
        stopped.add(member.name());
      }
    }
    return TrimaranException.failed(
        "NOT_RESTORED",
        "%s was not restored: %s (restored: %s; stopped: %s)"
            .formatted(
                failed.name(),
                reason.replaceFirst("^trimaran: ", ""),
                names(restored),
                names(stopped)),
        "all nodes must be restored: fix the cause, then restore again into " + cluster.path());
  }

  private static String names(List<String> members) {
    return members.isEmpty() ? "none" : String.join(", ", members);
  }
}
