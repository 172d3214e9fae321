package dev.trimaran.server.metrics;

import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.HealingMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/**
 * Exports the metrics of the scrub and of repairs for each running Raft group.
 *
 * @param lastGroup the highest ID that a group can have
 */
public record ScrubMetrics(RaftGroups groups, int lastGroup) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("trimaran_");
    for (int group = 1; group <= lastGroup; group++) {
      RaftNode node = groups.node(group);
      if (node != null) {
        add(samples, node.healing().metrics(), "group", Integer.toString(group));
      }
    }
    return samples.all();
  }

  private static void add(Samples samples, HealingMetrics metrics, String... labels) {
    samples.counter("scrub_passes", "Completed passes of the scrub.", metrics.passes(), labels);
    samples.counter("scrub_bytes", "Bytes verified by the scrub.", metrics.bytesVerified(), labels);
    samples.gauge(
        "scrub_last_pass_timestamp_seconds",
        "Time at which the last pass of the scrub ended, or 0 if none has ended since the start.",
        metrics.lastPassMs() / 1000.0,
        labels);
    samples.counter(
        "damage_found", "Damaged files found since the start.", metrics.damageFound(), labels);
    samples.gauge(
        "damaged_files",
        "Damaged files that are not repaired yet.",
        metrics.damagedFiles(),
        labels);
    samples.gauge(
        "healing",
        "1 while the node has discarded damaged files and waits for their content from its peers.",
        metrics.rejoining() ? 1 : 0,
        labels);
  }
}
