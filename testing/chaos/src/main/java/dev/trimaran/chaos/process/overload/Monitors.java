package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.chaos.process.run.ReportLines;
import dev.trimaran.chaos.process.run.Workload;
import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The monitors of all nodes, as a workload that starts before the stores are filled. */
final class Monitors implements Workload {

  private static final int PURPOSES_PER_LINE = 4;

  private final Map<Node, NodeMonitor> monitors = new LinkedHashMap<>();
  private Findings findings = Findings.NONE;

  /** Adds a monitor, and returns the flags with which its node must start. */
  List<String> add(Node node) {
    int port = FreePorts.pick();
    monitors.put(node, new NodeMonitor(node, port));
    return List.of("--listen-metrics", "127.0.0.1:" + port);
  }

  @Override
  public String name() {
    return "nodes";
  }

  @Override
  public List<OutageMeter> meters() {
    return List.of();
  }

  @Override
  public void start() {
    monitors.values().forEach(NodeMonitor::start);
  }

  void requireRecovered(Node node) throws IOException {
    Objects.requireNonNull(monitors.get(node)).requireRecovered();
  }

  @Override
  public void stop() throws InterruptedException {
    for (NodeMonitor monitor : monitors.values()) {
      monitor.stop();
      try {
        findings = findings.plus(Findings.violated(monitor.violations()));
      } catch (IOException e) {
        findings = findings.plus(Findings.inconclusive("cannot read a log: " + e.getMessage()));
      }
    }
  }

  @Override
  public Findings checkNodes() {
    return Findings.NONE;
  }

  @Override
  public Findings checkHistory() {
    return findings;
  }

  void report(ReportLines report) {
    Map<String, Long> peaks = new TreeMap<>();
    for (NodeMonitor monitor : monitors.values()) {
      monitor.report(report);
      monitor.peakBytes().forEach((purpose, bytes) -> peaks.merge(purpose, bytes, Math::max));
    }
    List<String> items =
        peaks.entrySet().stream()
            .map(peak -> peak.getKey() + " " + (peak.getValue() >> 20))
            .toList();
    for (int i = 0; i < items.size(); i += PURPOSES_PER_LINE) {
      report.add(
          i == 0 ? "peak MiB" : "",
          "%s",
          String.join(", ", items.subList(i, Math.min(items.size(), i + PURPOSES_PER_LINE))));
    }
  }

  @Override
  public void close() {}
}
