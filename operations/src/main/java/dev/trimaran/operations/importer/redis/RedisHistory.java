package dev.trimaran.operations.importer.redis;

import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.operations.importer.job.ImportState;
import dev.trimaran.operations.importer.job.SourceHistory;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes a Redis by the incarnations that hold its data. A mark has one group of IDs for each
 * primary, and the source continues the mark if a member of each group is still present.
 *
 * <ul>
 *   <li>A primary is identified by its run ID. A failover counts as a change, because Redis's
 *       replication is asynchronous.
 *   <li>A replica's ID includes the replication ID, because a running replica discards its data
 *       when its primary restarts empty.
 *   <li>The nodes of a Trimaran cluster form one group, because each of them serves all keys.
 * </ul>
 */
final class RedisHistory implements SourceHistory {

  /** The start of a mark that has only a time at which the source was running. */
  private static final String RUNNING_AT = "running-at-";

  private final SourceNodes source;
  private final Set<String> peers;

  /**
   * Stands in for a missing run ID, and is replaced whenever the import has lost its connections.
   */
  private final String connectionId;

  RedisHistory(SourceNodes source, UUID connectionId) {
    this.connectionId = connectionId.toString();
    this.source = source;
    peers = source.peerRunIds();
  }

  @Override
  public Observation observe(String mark) {
    Set<String> groups = new TreeSet<>();
    Set<String> present = new HashSet<>(peers);
    long startedMs = 0;
    String reason = "the source has restarted, failed over or been replaced";
    for (Server node : source.primaries()) {
      Map<String, String> server = node.info("server");
      Map<String, String> replication = node.info("replication");
      String id = server.getOrDefault("run_id", "");
      if (id.matches("0*")) {
        id = connectionId;
        reason =
            node.name() + " reports no run ID, so it may have restarted since the last connection";
      }
      if (replication.containsKey("master_link_status")) {
        requireLink(node, replication);
        id += "/" + replication.get("master_replid");
        reason =
            node.name() + " is a replica, and it or its primary has restarted or been replaced";
      }
      // The uptime is in whole seconds.
      long upSeconds = Long.parseLong(server.getOrDefault("uptime_in_seconds", "0")) + 1;
      startedMs = Math.max(startedMs, System.currentTimeMillis() - 1000 * upSeconds);
      present.add(id);
      groups.add(
          Stream.concat(Stream.of(id), peers.stream()).sorted().collect(Collectors.joining("+")));
    }
    boolean isSame =
        mark.matches(RUNNING_AT + "\\d{1,18}")
            ? startedMs <= Long.parseLong(mark.substring(RUNNING_AT.length()))
            : Stream.of(mark.split(","))
                .allMatch(group -> Stream.of(group.split("\\+")).anyMatch(present::contains));
    return isSame || mark.isEmpty() ? new Continued(String.join(",", groups)) : new Changed(reason);
  }

  /** A replica without a link is stale, and is empty while it loads its primary's data. */
  private static void requireLink(Server replica, Map<String, String> replication) {
    if (!"up".equals(replication.get("master_link_status"))) {
      throw new Unreachable(
          Unreachable.Reason.UNAVAILABLE,
          replica.name() + " is a replica whose link to its primary is down",
          "run the same command again once the replica is in sync; if its primary is lost, first"
              + " promote the replica with REPLICAOF NO ONE");
    }
  }

  @Override
  public String markOfOldState(ImportState state) {
    return RUNNING_AT + state.savedMs();
  }
}
