package dev.trimaran.cli.cache;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The health of a cache cluster, as seen by one of its nodes.
 *
 * @param replicationFactor the number of nodes that should store each key
 * @param unavailable the number of shards without a primary
 * @param degraded the number of shards with fewer replicas than configured
 * @param moving the number of shards whose data has not yet moved to the nodes that should store it
 * @param waiting one sentence for each reason why failovers are waiting
 */
public record RingHealth(
    long nodes,
    long alive,
    long shards,
    long replicationFactor,
    long unavailable,
    long degraded,
    long moving,
    List<String> waiting) {

  /** Returns a one-line summary for text output. */
  public String line() {
    return ("ring: %s of %s nodes alive; %s: %s unavailable, %s under-replicated, %s moving;"
            + " replication factor %s")
        .formatted(
            alive,
            nodes,
            shards == 1 ? "1 shard" : shards + " shards",
            unavailable,
            degraded,
            moving,
            replicationFactor);
  }

  /** Prints the summary, followed by what failovers are waiting for. */
  public void print(PrintStream out) {
    out.println(line());
    waiting.forEach(out::println);
  }

  /** Returns the fields for JSON and YAML output. */
  public Map<String, Object> data() {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("nodes", nodes);
    data.put("nodes_alive", alive);
    data.put("vnodes", shards);
    data.put("replication_factor", replicationFactor);
    data.put("unavailable", unavailable);
    data.put("degraded", degraded);
    data.put("moving", moving);
    data.put("waiting", waiting);
    return data;
  }
}
