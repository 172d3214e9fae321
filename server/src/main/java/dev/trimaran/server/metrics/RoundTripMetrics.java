package dev.trimaran.server.metrics;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftNode;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Measures the round-trip time to each peer of the key-value store. The probe is an empty request,
 * which the store of every release answers at once. As in etcd, failed probes are not recorded.
 */
public final class RoundTripMetrics implements AutoCloseable, MultiCollector {

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final RaftNode node;
  private final Clock clock;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("kv-probe").factory());
  private final Map<NodeId, DurationHistogram> times = new ConcurrentHashMap<>();

  public RoundTripMetrics(RaftNode node, Clock clock) {
    this.node = node;
    this.clock = clock;
  }

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("etcd_network_peer_");
    times.forEach((peer, histogram) ->
        samples.histogram(
            "round_trip_time_seconds",
            "Round-trip time of a probe to a peer, in seconds.",
            histogram.buckets(),
            "To",
            peer.toString()));
    return samples.all();
  }

  /** Starts probing. */
  public void start() {
    long ms = INTERVAL.toMillis();
    var _ = timer.scheduleWithFixedDelay(this::probe, 0, ms, TimeUnit.MILLISECONDS);
  }

  private void probe() {
    View view = node.view();
    Set<NodeId> members = Set.copyOf(view.configuration().members());
    times.keySet().retainAll(members);
    for (NodeId peer : members) {
      if (!peer.equals(view.self())) {
        var histogram = times.computeIfAbsent(peer, _ -> DurationHistogram.doubling(100, 16));
        long startNanos = clock.nanoTime();
        var _ =
            node.ask(peer, new byte[0], INTERVAL)
                .thenRun(() -> histogram.add(clock.nanoTime() - startNanos));
      }
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
