package dev.trimaran.server.metrics;

import dev.trimaran.server.http.HttpReply;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * Renders metrics, including the JVM's metrics, in the Prometheus text format. The metrics are
 * registered lazily, at the first scrape.
 */
public final class Exposition {

  private static final PrometheusTextFormatWriter WRITER = PrometheusTextFormatWriter.create();

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final Consumer<PrometheusRegistry> register;
  private boolean registered;

  /**
   * Creates an exposition without registering any metrics yet.
   *
   * @param register a callback that registers the node's metrics; it is called once, at the first
   *     scrape
   */
  public Exposition(Consumer<PrometheusRegistry> register) {
    this.register = register;
  }

  /** Returns the current values of all metrics. */
  public synchronized HttpReply scrape() {
    if (!registered) {
      registered = true;
      register.accept(registry);
      JvmMetrics.builder().register(registry);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream(16 << 10);
    try {
      WRITER.write(out, registry.scrape());
    } catch (IOException e) {
      throw new UncheckedIOException("writing to an in-memory buffer failed", e);
    }
    return new HttpReply(200, PrometheusTextFormatWriter.CONTENT_TYPE, out.toByteArray());
  }
}
