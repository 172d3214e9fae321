package dev.trimaran.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Exports the fields of {@code INFO ring}, which describe the cache cluster, as metrics. A
 * standalone cache has no such fields.
 */
final class RingMetrics implements MultiCollector {

  private static final String PREFIX = "trimaran_cache_";
  private static final String COUNTER_SUFFIX = "_total";

  private final Supplier<Map<String, Long>> numbers;

  RingMetrics(Supplier<Map<String, Long>> numbers) {
    this.numbers = numbers;
  }

  @Override
  public MetricSnapshots collect() {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    numbers.get().forEach((field, value) -> all.metricSnapshot(metric(field, value)));
    return all.build();
  }

  private static MetricSnapshot metric(String field, long value) {
    String help = "The field " + field + " of INFO ring.";
    if (field.endsWith(COUNTER_SUFFIX)) {
      return CounterSnapshot.builder()
          .name(PREFIX + field.substring(0, field.length() - COUNTER_SUFFIX.length()))
          .help(help)
          .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder().value(value).build())
          .build();
    }
    return GaugeSnapshot.builder()
        .name(PREFIX + field)
        .help(help)
        .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder().value(value).build())
        .build();
  }
}
