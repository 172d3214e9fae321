package dev.trimaran.server.host;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.base.port.Network;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A {@link Network} decorator that drops and delays Raft frames according to the faults injected
 * for each peer.
 */
record FaultyNetwork(Network network, LinkFaults faults, Function<NodeId, String> names)
    implements Network {

  @Override
  public void open(Receiver receiver) {
    network.open(receiver);
  }

  @Override
  public boolean send(NodeId to, ByteBuffer... parts) {
    long delayMs = faults.delayMs(names.apply(to));
    if (delayMs > 0) {
      CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> network.send(to, parts));
    }
    return delayMs != 0 || network.send(to, parts);
  }

  @Override
  public void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removed) {
    network.updatePeers(addresses, removed);
  }

  @Override
  public void close() {
    network.close();
  }
}
