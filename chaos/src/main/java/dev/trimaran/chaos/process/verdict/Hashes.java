package dev.trimaran.chaos.process.verdict;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.raft.client.etcd.HashKVResponse;
import io.grpc.StatusRuntimeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Checks that all servers store the same data up to a revision, by comparing the hashes that etcd's
 * {@code HashKV} method returns.
 */
public final class Hashes {

  private Hashes() {}

  /**
   * Returns descriptions of the violations, or an empty list.
   *
   * @param revision a revision that every server has reached
   */
  public static List<String> violations(ClusterUnderTest cluster, long revision) {
    Map<String, String> answers = new LinkedHashMap<>();
    for (ServerProcess server : cluster.servers()) {
      String name = server.name();
      try {
        HashKVResponse answer = cluster.probe(server).hashKv(revision);
        answers.put(
            name,
            Integer.toUnsignedString(answer.getHash(), 16)
                + ", compacted at "
                + answer.getCompactRevision());
      } catch (StatusRuntimeException e) {
        answers.put(name, "no answer (" + e.getMessage() + ")");
      }
    }
    boolean same =
        new TreeSet<>(answers.values()).size() == 1
            && answers.values().stream().noneMatch(answer -> answer.startsWith("no answer"));
    return same
        ? List.of()
        : List.of("the servers' hashes at revision " + revision + " differ: " + answers);
  }
}
