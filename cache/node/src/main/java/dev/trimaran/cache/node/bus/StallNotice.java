package dev.trimaran.cache.node.bus;

import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.table.RingRules;
import dev.trimaran.cache.node.listener.Transport;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tells other nodes that this one is busy, not dead, while its loop stands still: for a command on
 * a large value, or a slow script. It has a thread and connections of its own.
 */
public final class StallNotice implements TcpBus.Receiver {

  private record Beat(long nanos, byte[] frame, List<String> addresses) {}

  private final EventLoop loop;
  private final TcpBus bus;
  private final RingRules rules;
  private volatile Beat last = new Beat(0, new byte[0], List.of());

  public StallNotice(TcpBus.Identity identity, RingRules rules, LinkFaults faults) {
    this.rules = rules;
    loop = Transport.NIO.loop("cache-stalls", true);
    bus = new TcpBus(loop, Transport.NIO, identity, this).with(faults);
    loop.scheduleWithFixedDelay(this::check, 0, rules.heartbeatMs() / 2, TimeUnit.MILLISECONDS);
  }

  /** The cache's loop runs; on any thread. */
  public void beat(byte[] frame, List<String> addresses) {
    last = new Beat(System.nanoTime(), frame, addresses);
  }

  /** A loop that stands still for as long as requests wait is replaced after all. */
  private void check() {
    Beat beat = last;
    long stillMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beat.nanos());
    if (stillMs > rules.heartbeatMs() && stillMs < rules.patienceMs()) {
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
