package dev.trimaran.cli.cache;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How a ring is, as one of its nodes sees it.
 *
 * @param unavailable virtual nodes without a primary
 * @param degraded virtual nodes with fewer copies than they should have
 * @param moving virtual nodes that are not where the plan wants them
 */
public record RingHealth(
    long nodes, long alive, long vnodes, long unavailable, long degraded, long moving) {

  /** What people read. */
  public String line() {
    return "ring: %s of %s nodes alive; %s: %s unavailable, %s under-replicated, %s moving"
        .formatted(
            alive,
            nodes,
            vnodes == 1 ? "1 virtual node" : vnodes + " virtual nodes",
            unavailable,
            degraded,
            moving);
  }

  /** What programs read. */
  public Map<String, Object> data() {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("nodes", nodes);
    data.put("nodes_alive", alive);
    data.put("vnodes", vnodes);
    data.put("unavailable", unavailable);
    data.put("degraded", degraded);
    data.put("moving", moving);
    return data;
  }
}
