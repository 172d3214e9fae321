package dev.trimaran.server.metrics;

import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoute;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Renders metrics, including the JVM's metrics, in the Prometheus text format. The metrics are
 * registered lazily, at the first scrape.
 */
public final class Exposition {

  private static final PrometheusTextFormatWriter WRITER = PrometheusTextFormatWriter.create();

  /** A metric of a consumer group always has the label of its stream too. */
  private static final List<String> EVENT_NAME_LABELS =
      List.of("stream", "event_stream_id", "projection");

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final List<MultiCollector> collectors;
  private boolean registered;

  /** Creates an exposition of a server's own metrics and the metrics of the rest of its node. */
  public Exposition(List<MultiCollector> own, List<MultiCollector> others) {
    this.collectors = Stream.concat(own.stream(), others.stream()).toList();
  }

  /** Returns a route that scrapes on its own thread, because the lag of a projection is on disk. */
  public static HttpRoute route(Supplier<HttpReply> scrape) {
    var thread =
        new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Thread.ofVirtual().factory());
    return query -> CompletableFuture.supplyAsync(scrape, thread);
  }

  /** Returns the current values of all metrics. */
  public HttpReply scrape() {
    return render(_ -> true);
  }

  /** Like {@link #scrape}, but omits the metrics that name streams, groups or projections. */
  public HttpReply scrapeWithoutEventNames() {
    return render(metric ->
        metric.getDataPoints().stream()
            .noneMatch(point -> EVENT_NAME_LABELS.stream().anyMatch(point.getLabels()::contains)));
  }

  private synchronized HttpReply render(Predicate<MetricSnapshot> isShown) {
    if (!registered) {
      registered = true;
      collectors.forEach(registry::register);
      JvmMetrics.builder().register(registry);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream(16 << 10);
    try {
      WRITER.write(out, new MetricSnapshots(registry.scrape().stream().filter(isShown).toList()));
    } catch (IOException e) {
      throw new UncheckedIOException("writing to an in-memory buffer failed", e);
    }
    return new HttpReply(200, PrometheusTextFormatWriter.CONTENT_TYPE, out.toByteArray());
  }
}
