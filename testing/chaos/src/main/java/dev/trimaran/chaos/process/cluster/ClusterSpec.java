package dev.trimaran.chaos.process.cluster;

import dev.trimaran.base.Checks;
import java.time.Duration;
import java.util.Set;

/**
 * The description of a cluster under test.
 *
 * @param roles the systems that every member runs
 * @param nodes the number of initial members
 * @param shards the number of the cache's shards, 1 or 256
 * @param acceptsFaults whether the nodes run with {@code --chaos}, which partitions and disk faults
 *     require
 * @param timeout the maximum time to wait for the cluster to recover from a fault or to complete a
 *     membership change
 */
public record ClusterSpec(
    Program program,
    Set<Role> roles,
    int nodes,
    int shards,
    boolean acceptsFaults,
    Duration timeout) {

  public ClusterSpec {
    roles = Set.copyOf(roles);
    Checks.argument(nodes >= 1, "a cluster must have at least one node");
    Checks.argument(!roles.isEmpty(), "a cluster must run at least one role");
    Checks.argument(shards == 1 || shards == 256, "a cluster must have 1 or 256 shards");
    Checks.argument(timeout.isPositive(), "the timeout must be positive");
    Checks.argument(
        program.flags() != Program.Flags.ETCD || (roles.equals(Set.of(Role.KV)) && !acceptsFaults),
        "a program with etcd's flags runs only the key-value store and cannot be partitioned");
  }

  /**
   * Returns a cluster that runs the key-value store, and also the event store if the program
   * accepts the flags of {@code trimaran server}. The timeout is 60 seconds.
   */
  public static ClusterSpec of(Program program, int nodes) {
    Set<Role> roles =
        program.flags() == Program.Flags.ETCD ? Set.of(Role.KV) : Set.of(Role.KV, Role.EVENTS);
    return new ClusterSpec(program, roles, nodes, 1, false, Duration.ofSeconds(60));
  }

  public ClusterSpec withTimeout(Duration newTimeout) {
    return new ClusterSpec(program, roles, nodes, shards, acceptsFaults, newTimeout);
  }

  boolean runs(Role role) {
    return roles.contains(role);
  }
}
