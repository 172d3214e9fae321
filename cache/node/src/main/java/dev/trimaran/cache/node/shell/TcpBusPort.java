package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.node.bus.StallNotice;
import dev.trimaran.cache.node.bus.TcpBus;
import dev.trimaran.cache.node.cluster.ClusterSetup;
import dev.trimaran.cache.node.listener.Transport;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.List;

/** Connects a cluster member to the other nodes over TCP. */
public final class TcpBusPort implements BusPort {

  private final ClusterSetup setup;
  private final TcpBus bus;
  private final StallNotice stalls;

  /**
   * Creates the port.
   *
   * @param loop an event loop created by {@code transport}
   */
  public TcpBusPort(
      EventLoop loop, Transport transport, ClusterSetup setup, TcpBus.Receiver receiver) {
    this.setup = setup;
    TcpBus.Identity identity = new TcpBus.Identity(setup.node().facts().bus(), setup.secret());
    bus = new TcpBus(loop, transport, identity, receiver).with(setup.faults());
    stalls = new StallNotice(identity, setup.node().rules(), setup.faults());
  }

  @Override
  public void listen() throws IOException {
    bus.listen(setup.busListen());
  }

  @Override
  public void send(String address, Channel channel, byte[] frame) {
    bus.send(address, channel, frame);
  }

  @Override
  public void flush() {
    bus.flush();
  }

  @Override
  public void beat(byte[] frame, List<String> addresses) {
    stalls.beat(frame, addresses);
  }

  @Override
  public void close() {
    bus.close();
    stalls.close();
  }
}
