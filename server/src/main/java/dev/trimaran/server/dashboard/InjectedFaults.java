package dev.trimaran.server.dashboard;

import dev.trimaran.base.port.LinkFaults;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The network faults that {@code trimaran fault} has injected into this node's outgoing traffic.
 * This class is thread-safe.
 */
final class InjectedFaults implements LinkFaults {

  static final long MAX_SECONDS = 3_600;
  private static final long MAX_DELAY_MS = 10_000;

  private record Fault(long lossPercent, long delayMs, long endNanos) {}

  private final Map<String, Fault> faults = new ConcurrentHashMap<>();

  @Override
  public long delayMs(String peer) {
    Fault fault = faults.get(peer);
    if (fault == null || hasExpired(fault)) {
      return 0;
    }
    return ThreadLocalRandom.current().nextInt(100) < fault.lossPercent() ? LOST : fault.delayMs();
  }

  private static boolean hasExpired(Fault fault) {
    return System.nanoTime() - fault.endNanos() >= 0;
  }

  /**
   * Injects a fault into this node's connections to the peers listed in the request. Each peer is
   * identified by its name, or by the address of its cache cluster bus. A duration of 0 seconds
   * removes the fault.
   */
  Object inject(Request request) throws RejectedRequestException {
    long seconds = request.number("seconds", 0);
    long loss = request.number("loss", 0);
    long delayMs = request.number("delay", 0);
    if (seconds > MAX_SECONDS || loss > 100 || delayMs > MAX_DELAY_MS) {
      throw new RejectedRequestException(
          400, "a fault is limited to a duration of 3600 s, a loss of 100% and a delay of 10 s");
    }
    var fault = new Fault(loss, delayMs, System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
    for (String peer : request.text("peers").split(",", -1)) {
      faults.put(peer, fault);
    }
    return activeFaults();
  }

  /** Returns the active fault for each peer name: cut, lossy or slow. */
  SortedMap<String, String> activeFaults() {
    faults.values().removeIf(InjectedFaults::hasExpired);
    SortedMap<String, String> activeFaults = new TreeMap<>();
    faults.forEach((peer, fault) -> {
      if (!peer.contains(":")) {
        long loss = fault.lossPercent();
        activeFaults.put(peer, loss == 100 ? "cut" : loss > 0 ? "lossy" : "slow");
      }
    });
    return activeFaults;
  }
}
