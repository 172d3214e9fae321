package dev.trimaran.cache.node.shell;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.cache.node.bus.StallNotice;
import dev.trimaran.cache.node.bus.TcpBus;
import dev.trimaran.cache.node.cluster.ClusterSetup;
import dev.trimaran.cache.node.listener.Transport;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects a cluster member to the other nodes over TCP. */
public final class TcpBusPort implements BusPort {

  private final ClusterSetup setup;
  private final TcpBus bus;
  private final StallNotice stalls;

  /**
   * Creates the port.
   *
   * @param loop an event loop created by {@code transport}
   * @param tls this node's certificate and the CAs of the other nodes, or null for clear text
   */
  public TcpBusPort(
      EventLoop loop,
      Transport transport,
      ClusterSetup setup,
      TcpBus.Receiver receiver,
      @Nullable ListenerTls tls) {
    this.setup = setup;
    var identity = new TcpBus.Identity(setup.node().facts().bus(), setup.secret(), tls);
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
  public void limitMemory(MemoryAccount account) {
    bus.limitMemory(account);
  }

  @Override
  public void close() {
    bus.close();
    stalls.close();
  }
}
