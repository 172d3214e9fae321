package dev.trimaran.server.metrics;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * A {@link Network} decorator that exports peer traffic under etcd's metric names. All Raft groups
 * of a node share the network, so the counts include the traffic of every group.
 */
public final class PeerMetrics implements Network, MultiCollector {

  private record Counts(LongAdder sent, LongAdder received, LongAdder failures) {}

  private final Network network;
  private final Map<NodeId, Counts> peers = new ConcurrentHashMap<>();

  /** Counts the traffic to and from the peers that {@link #updatePeers} names. */
  public PeerMetrics(Network network) {
    this.network = network;
  }

  private void add(NodeId peer) {
    peers.computeIfAbsent(peer, _ -> new Counts(new LongAdder(), new LongAdder(), new LongAdder()));
  }

  @Override
  public void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removed) {
    network.updatePeers(addresses, removed);
    addresses.keySet().forEach(this::add);
    peers.keySet().removeAll(removed);
  }

  @Override
  public void open(Receiver receiver) {
    network.open(
        new Receiver() {
          @Override
          public void received(NodeId from, ByteBuffer frame) {
            Counts counts = peers.get(from);
            if (counts != null) {
              counts.received().add(frame.remaining());
            }
            receiver.received(from, frame);
          }

          @Override
          public void unreachable(NodeId peer) {
            receiver.unreachable(peer);
          }

          @Override
          public void removed(NodeId reporter) {
            receiver.removed(reporter);
          }
        });
  }

  @Override
  public boolean send(NodeId to, ByteBuffer... parts) {
    long bytes = 0;
    for (ByteBuffer part : parts) {
      bytes += part.remaining();
    }
    return count(to, bytes, network.send(to, parts));
  }

  @Override
  public boolean sendLater(NodeId to, ByteBuffer frame) {
    return count(to, frame.remaining(), network.sendLater(to, frame));
  }

  private boolean count(NodeId to, long bytes, boolean accepted) {
    Counts counts = peers.get(to);
    if (counts != null && accepted) {
      counts.sent().add(bytes);
    } else if (counts != null) {
      counts.failures().increment();
    }
    return accepted;
  }

  @Override
  public void close() {
    network.close();
  }

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("etcd_network_peer_");
    peers.forEach((peer, counts) -> {
      String id = peer.toString();
      samples.counter("sent_bytes", "Bytes sent to a peer.", counts.sent().sum(), "To", id);
      samples.counter(
          "received_bytes", "Bytes received from a peer.", counts.received().sum(), "From", id);
      samples.counter(
          "sent_failures",
          "Frames that could not be sent to a peer.",
          counts.failures().sum(),
          "To",
          id);
    });
    return samples.all();
  }
}
