package dev.trimaran.server.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The samples of one scrape. Labels are passed as alternating names and values. */
public final class Samples {

  private final String prefix;
  private final List<Samples> nested = new ArrayList<>();
  private final Map<String, GaugeSnapshot.Builder> gauges = new HashMap<>();
  private final Map<String, CounterSnapshot.Builder> counters = new HashMap<>();
  private final Map<String, HistogramSnapshot.Builder> histograms = new HashMap<>();

  /**
   * Creates an empty set of samples.
   *
   * @param prefix the prefix of all metric names
   */
  public Samples(String prefix) {
    this.prefix = prefix;
  }

  /** Returns an empty set with another prefix, whose samples {@link #all} includes. */
  Samples withPrefix(String otherPrefix) {
    nested.add(new Samples(otherPrefix));
    return nested.getLast();
  }

  public void gauge(String name, String help, double value, String... labels) {
    gauges
        .computeIfAbsent(name, _ -> GaugeSnapshot.builder().name(prefix + name).help(help))
        .dataPoint(GaugeDataPointSnapshot.builder().labels(Labels.of(labels)).value(value).build());
  }

  /** Adds a counter sample. The exported name gets the suffix {@code _total}. */
  public void counter(String name, String help, double value, String... labels) {
    counters
        .computeIfAbsent(name, _ -> CounterSnapshot.builder().name(prefix + name).help(help))
        .dataPoint(
            CounterDataPointSnapshot.builder().labels(Labels.of(labels)).value(value).build());
  }

  /** Adds a histogram of durations, which is exported in seconds. */
  public void histogram(String name, String help, Buckets buckets, String... labels) {
    ClassicHistogramBuckets.Builder classic = ClassicHistogramBuckets.builder();
    long[] bounds = buckets.boundsMicros();
    for (int i = 0; i < buckets.counts().length; i++) {
      classic.bucket(
          i < bounds.length ? bounds[i] / 1e6 : Double.POSITIVE_INFINITY, buckets.counts()[i]);
    }
    histograms
        .computeIfAbsent(name, _ -> HistogramSnapshot.builder().name(prefix + name).help(help))
        .dataPoint(
            HistogramDataPointSnapshot.builder()
                .labels(Labels.of(labels))
                .classicHistogramBuckets(classic.build())
                .sum(buckets.sumNanos() / 1e9)
                .build());
  }

  /** The contents of a histogram. The last count is for the durations above all bounds. */
  record Buckets(long[] boundsMicros, long[] counts, long sumNanos) {}

  public MetricSnapshots all() {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    gauges.values().forEach(gauge -> all.metricSnapshot(gauge.build()));
    counters.values().forEach(counter -> all.metricSnapshot(counter.build()));
    histograms.values().forEach(histogram -> all.metricSnapshot(histogram.build()));
    nested.forEach(samples -> samples.all().forEach(all::metricSnapshot));
    return all.build();
  }
}
