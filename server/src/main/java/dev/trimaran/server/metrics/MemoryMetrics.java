package dev.trimaran.server.metrics;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Locale;

/** Exports the use of a node's memory account. */
public record MemoryMetrics(MemoryAccount account) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("trimaran_memory_");
    for (Purpose purpose : Purpose.values()) {
      MemoryPool pool = account.pool(purpose);
      String[] labels = {"kind", label(purpose.kind()), "purpose", purpose.label()};
      samples.gauge("used_bytes", "Memory in use.", (double) pool.usedBytes(), labels);
      samples.gauge(
          "allowance_bytes",
          "Memory that the purpose may use at the moment.",
          (double) pool.allowanceBytes(),
          labels);
      samples.counter(
          "denials",
          "Times that work was delayed or rejected for lack of memory.",
          (double) pool.denials(),
          labels);
    }
    for (Purpose.Kind kind : Purpose.Kind.values()) {
      samples.gauge(
          "limit_bytes",
          "Current limit for all purposes of a kind.",
          (double) account.limitBytes(kind),
          "kind",
          label(kind));
    }
    return samples.all();
  }

  private static String label(Purpose.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
