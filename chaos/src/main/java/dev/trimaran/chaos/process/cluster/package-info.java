/**
 * Runs a cluster of server processes on loopback, injects faults into it and changes its members.
 * This package uses only the servers' command lines and public protocols. It contains no clients
 * and no checkers, so a test can also use {@link
 * dev.trimaran.chaos.process.cluster.ClusterUnderTest} with clients of its own.
 *
 * <pre>
 *   ClusterSpec ── ClusterUnderTest ──┬── Node               addresses, process, membership state
 *                                     ├── SimulatedNetwork   TCP proxies for network partitions
 *                                     └── probes             readiness, leaders, the member service
 * </pre>
 */
@NullMarked
package dev.trimaran.chaos.process.cluster;

import org.jspecify.annotations.NullMarked;
