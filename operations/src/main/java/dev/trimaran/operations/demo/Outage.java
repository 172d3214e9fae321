package dev.trimaran.operations.demo;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The time from the exit of a node until the demo has read its writes back. The exits in that time
 * share one report, because it is unknown which of them has lost a write.
 */
final class Outage {

  private final long startNanos;
  private final String formerLeader;
  private final Map<String, Integer> lostBefore;

  /** The nodes, each with a word for how it has ended. */
  private final Map<String, String> exits = new LinkedHashMap<>();

  private boolean hadNoLeader;
  private Optional<String> leader = Optional.empty();
  private long leaderNanos;

  /**
   * Starts an outage.
   *
   * @param startNanos the last moment at which the first node was seen alive, so that the failover
   *     time is never underestimated
   * @param lostBefore the number of writes that were already missing, by system
   */
  Outage(long startNanos, String formerLeader, Map<String, Integer> lostBefore) {
    this.startNanos = startNanos;
    this.formerLeader = formerLeader;
    this.lostBefore = lostBefore;
  }

  void addExit(String node, boolean wasKilled) {
    exits.put(node, wasKilled ? "killed" : "exited");
    leader = Optional.empty();
  }

  /** Records the result of a search for the leader of the key-value store. */
  void observe(Optional<String> found, long nanos) {
    hadNoLeader |= found.isEmpty();
    if (!found.equals(leader)) {
      leader = found;
      leaderNanos = nanos;
    }
  }

  long startNanos() {
    return startNanos;
  }

  /** Describes the exits and the leadership so far. */
  String describe() {
    String nodes =
        exits.entrySet().stream()
            .map(exit -> exit.getKey() + " " + exit.getValue())
            .collect(Collectors.joining(", "));
    return nodes + ", " + leader.map(this::describeLeader).orElse("no leader");
  }

  private String describeLeader(String name) {
    if (hadNoLeader || exits.containsKey(formerLeader)) {
      return name + " leads after " + (leaderNanos - startNanos) / 1_000_000 + " ms";
    }
    return name + (name.equals(formerLeader) ? " still leads" : " leads");
  }

  /** Describes the finished outage, given the number of missing writes by system. */
  String describe(Map<String, Integer> lost) {
    int inCache = newlyLost(lost, "cache");
    int total = lost.keySet().stream().mapToInt(system -> newlyLost(lost, system)).sum();
    String allowed =
        " (%s in the cache, whose guarantees allow that if both replicas of a key fail)";
    return describe()
        + ", "
        + total
        + " acknowledged writes lost"
        + (inCache == 0 ? "" : allowed.formatted(inCache));
  }

  private int newlyLost(Map<String, Integer> lost, String system) {
    return Math.max(0, lost.getOrDefault(system, 0) - lostBefore.getOrDefault(system, 0));
  }
}
