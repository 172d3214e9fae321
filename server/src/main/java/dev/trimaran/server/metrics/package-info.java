/** What monitoring scrapes, under the names of etcd, redis_exporter and KurrentDB too. */
@NullMarked
package dev.trimaran.server.metrics;

import org.jspecify.annotations.NullMarked;
