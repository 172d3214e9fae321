package dev.trimaran.cache.node.bus;

import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.node.listener.Transport;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Notifies other nodes that this node is busy rather than dead while its event loop is blocked, for
 * example by a command on a large value or by a slow script. This avoids a needless failover. The
 * notices are sent from a separate thread, over separate connections.
 */
public final class StallNotice implements TcpBus.Receiver {

  private record Beat(long nanos, byte[] frame, List<String> addresses) {}

  private final EventLoop loop;
  private final TcpBus bus;
  private final ClusterRules rules;
  private volatile Beat last = new Beat(0, new byte[0], List.of());

  public StallNotice(TcpBus.Identity identity, ClusterRules rules, LinkFaults faults) {
    this.rules = rules;
    loop = Transport.NIO.loop("cache-stalls", true);
    bus = new TcpBus(loop, Transport.NIO, identity, this).with(faults);
    loop.execute(this::check);
  }

  /**
   * Records that the cache's event loop is running. May be called from any thread.
   *
   * @param frame the frame to send if the event loop stalls
   * @param addresses the bus addresses of the other nodes
   */
  public void beat(byte[] frame, List<String> addresses) {
    last = new Beat(System.nanoTime(), frame, addresses);
  }

  /**
   * Sends the notice if the event loop has stalled. The notices stop after the request timeout, so
   * that a node that hangs for good is replaced.
   */
  private void check() {
    Beat beat = last;
    long stalledMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beat.nanos());
    long repeatMs = rules.heartbeatMs() / 2;
    // An idle event loop sleeps for up to one heartbeat interval.
    long leftMs = rules.heartbeatMs() + repeatMs - stalledMs;
    loop.schedule(this::check, leftMs > 0 ? leftMs : repeatMs, TimeUnit.MILLISECONDS);
    if (leftMs <= 0 && stalledMs < rules.requestTimeoutMs()) {
      beat.addresses().forEach(address -> bus.send(address, Bus.Channel.CONTROL, beat.frame()));
      bus.flush();
    }
  }

  @Override
  public void received(String from, byte[] frame) {}

  @Override
  public void unreachable(String address) {}

  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
