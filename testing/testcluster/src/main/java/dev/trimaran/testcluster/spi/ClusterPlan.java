package dev.trimaran.testcluster.spi;

import dev.trimaran.testcluster.model.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The shape of a test cluster.
 *
 * @param services the systems to run, each with the user's server flags in the form {@code
 *     --name=value}
 * @param timeout the maximum duration of a start, a reset or a wait for recovery
 * @param hasSentinel whether the cache imitates Redis with Sentinel
 */
public record ClusterPlan(
    int nodes, Map<Service, List<String>> services, Duration timeout, boolean hasSentinel) {

  /** The name under which the Sentinels monitor the cache. */
  public static final String SENTINEL_MASTER_NAME = "mymaster";

  /** Returns the name of the node with an index, which starts at 0. */
  public static String name(int node) {
    return "n" + (node + 1);
  }
}
