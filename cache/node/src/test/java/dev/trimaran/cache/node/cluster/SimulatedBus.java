package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.cache.node.bus.TcpBus;
import dev.trimaran.cache.node.shell.BusPort;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** Connects a simulated node to the simulated network. A node's address is its name. */
final class SimulatedBus implements BusPort, Network.Receiver {

  private record Frame(String address, Channel channel, byte[] bytes) {}

  private final Network network;
  private final Executor loop;
  private final TcpBus.Receiver receiver;
  private final List<Frame> unflushed = new ArrayList<>();

  private long maxBurstBytes;

  SimulatedBus(Network network, Executor loop, TcpBus.Receiver receiver) {
    this.network = network;
    this.loop = loop;
    this.receiver = receiver;
  }

  /**
   * Returns the maximum number of replication bytes that one flush has sent to a node since the
   * last call.
   */
  long takeMaxBurstBytes() {
    long bytes = maxBurstBytes;
    maxBurstBytes = 0;
    return bytes;
  }

  @Override
  public void listen() {
    network.open(this);
  }

  @Override
  public void send(String address, Channel channel, byte[] frame) {
    unflushed.add(new Frame(address, channel, frame));
  }

  @Override
  public void flush() {
    String address = "";
    long burstBytes = 0;
    for (Frame frame : unflushed) {
      if (frame.channel() == Channel.STREAM) {
        burstBytes = (frame.address().equals(address) ? burstBytes : 0) + frame.bytes().length;
        address = frame.address();
        maxBurstBytes = Math.max(maxBurstBytes, burstBytes);
      }
      network.send(SimulatedCluster.id(frame.address()), ByteBuffer.wrap(frame.bytes()));
    }
    unflushed.clear();
  }

  /** Does nothing, because a simulated command takes no time and so never stalls the loop. */
  @Override
  public void beat(byte[] frame, List<String> addresses) {}

  @Override
  public void close() {
    flush();
    network.close();
  }

  @Override
  public void received(NodeId from, ByteBuffer frame) {
    byte[] bytes = new byte[frame.remaining()];
    frame.get(bytes);
    loop.execute(() -> receiver.received("n" + from.value(), bytes));
  }

  @Override
  public void unreachable(NodeId peer) {
    loop.execute(() -> receiver.unreachable("n" + peer.value()));
  }
}
