package dev.trimaran.simulation.decorator;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.Randomness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A network that rejects, loses or duplicates frames, each with the same probability. */
public final class CrankyNetwork implements Network {

  private final Network network;
  private final Randomness random;
  private final double probability;

  /**
   * Wraps {@code network}.
   *
   * @param probability the probability of each kind of fault
   */
  public CrankyNetwork(Network network, Randomness random, double probability) {
    this.network = network;
    this.random = random;
    this.probability = probability;
  }

  @Override
  public void open(Receiver receiver) {
    network.open(receiver);
  }

  @Override
  public boolean send(NodeId to, ByteBuffer... parts) {
    if (shouldFail()) {
      return false;
    }
    if (shouldFail()) {
      return true;
    }
    if (shouldFail()) {
      network.send(to, parts);
    }
    return network.send(to, parts);
  }

  @Override
  public void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removed) {
    network.updatePeers(addresses, removed);
  }

  @Override
  public void close() {
    network.close();
  }

  private boolean shouldFail() {
    return random.nextDouble() < probability;
  }
}
