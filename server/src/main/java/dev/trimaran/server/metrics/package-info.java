/**
 * Prometheus metrics. The metrics are also exported under the names that etcd, redis_exporter and
 * KurrentDB use, so that existing dashboards and alerts keep working.
 */
@NullMarked
package dev.trimaran.server.metrics;

import org.jspecify.annotations.NullMarked;
