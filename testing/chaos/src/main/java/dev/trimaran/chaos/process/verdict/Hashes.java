package dev.trimaran.chaos.process.verdict;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.raft.client.etcd.HashKVResponse;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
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
   * Compares the hashes of the servers that respond.
   *
   * @param revision a revision that every server has reached
   */
  public static Findings check(ClusterUnderTest cluster, long revision) {
    Map<String, String> answers = new LinkedHashMap<>();
    List<String> unchecked = new ArrayList<>();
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
        unchecked.add(name + " did not return its hash: " + e.getMessage());
      }
    }
    boolean differ = new TreeSet<>(answers.values()).size() > 1;
    String violation = "the servers' hashes at revision " + revision + " differ: " + answers;
    return new Findings(differ ? List.of(violation) : List.of(), unchecked);
  }
}
