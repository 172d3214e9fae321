package dev.trimaran.cache.cluster.failover;

import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.table.Member;
import java.util.List;
import java.util.stream.Collectors;

/** The reason why a failover cannot proceed, and the names of the nodes that it waits for. */
record Wait(Reason reason, List<String> nodes) {

  enum Reason {
    /** The nodes may have the only up-to-date replica. Only they or an operator end this wait. */
    ONLY_COPY,
    /** The nodes of a cluster that is still forming have joined, but do not answer yet. */
    STARTING,
    /** The nodes are loading their files. */
    LOADING,
    /** The nodes have not answered, and the failover will continue without them. */
    BRIEFLY,
    /** Some of the nodes that form a new cluster have not joined. */
    FOUNDERS,
    /** No node has been assigned the shard yet. */
    PLACEMENT
  }

  static Wait of(Reason reason, List<Member> members) {
    return new Wait(reason, members.stream().map(Member::node).sorted().toList());
  }

  /**
   * Describes the wait to an operator. The text has no semicolon, which separates waits in INFO.
   */
  String describe(List<Integer> shards) {
    String names = String.join(" and ", nodes);
    return "shards "
        + Notices.ranges(shards)
        + " are waiting for "
        + switch (reason) {
          case ONLY_COPY ->
              names
                  + ", which may have the only up-to-date replica: start or reconnect "
                  + names
                  + ", or give up that data with "
                  + nodes.stream()
                      .map(node -> "`trimaran ring remove " + node + " --lost`")
                      .collect(Collectors.joining(" and "));
          case STARTING ->
              names
                  + " to answer, because the cluster is still forming: check that all nodes are"
                  + " running and can reach each other";
          case LOADING -> names + " to finish loading data from disk";
          case BRIEFLY -> names + " to answer, and will reopen after a timeout otherwise";
          case FOUNDERS -> "all nodes of --initial-cluster to join: start the missing nodes";
          case PLACEMENT -> "a node to be assigned to them";
        };
  }
}
