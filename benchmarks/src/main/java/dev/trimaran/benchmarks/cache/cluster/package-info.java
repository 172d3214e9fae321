/**
 * Requests a second of two clusters that speak the protocol of Redis Cluster, with one copy of each
 * key and with two.
 */
@NullMarked
package dev.trimaran.benchmarks.cache.cluster;

import org.jspecify.annotations.NullMarked;
