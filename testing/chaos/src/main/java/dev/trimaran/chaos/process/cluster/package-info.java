/**
 * Runs a cluster of server processes on loopback, injects faults into it and changes its members.
 * This package uses only the servers' command lines and public protocols. It contains no clients
 * and no checkers, so a test can also use {@link
 * dev.trimaran.chaos.process.cluster.ClusterUnderTest} with clients of its own.
 *
 * <p>Tests, benchmarks and the course start all their server processes through this package. Each
 * layer can be used without the layers above it:
 *
 * <pre>
 *   ClusterUnderTest   faults, membership changes, and probes for readiness and leaders
 *   ClusterLayout      the names, free ports and command lines of Trimaran or etcd nodes
 *   ServerGroup        any programs: one directory, waiting for a condition, cleanup
 *   ServerProcess      one server: start, signals, exit code and log
 * </pre>
 */
@NullMarked
package dev.trimaran.chaos.process.cluster;

import org.jspecify.annotations.NullMarked;
