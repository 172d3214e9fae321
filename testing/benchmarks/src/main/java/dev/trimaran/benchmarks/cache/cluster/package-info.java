/**
 * Measures the throughput of two clusters that use the Redis Cluster protocol, with replication
 * factors 1 and 2.
 */
@NullMarked
package dev.trimaran.benchmarks.cache.cluster;

import org.jspecify.annotations.NullMarked;
