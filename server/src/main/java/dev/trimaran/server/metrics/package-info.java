/**
 * Prometheus metrics. They are also exported under the names that etcd, redis_exporter and
 * KurrentDB use, for existing dashboards and alerts.
 */
@NullMarked
package dev.trimaran.server.metrics;

import org.jspecify.annotations.NullMarked;
