package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.model.WireReader;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The proxy clients on this node. A proxy is created by the first request of its client. */
final class Proxies {

  /** A proxy is closed after this time without a request. */
  private static final long IDLE_TIMEOUT_MS = 60_000;

  private final Router router;

  /** The proxies, by the node that holds their connections and then by client ID. */
  private final Map<Peer, Map<Long, ProxyClient>> byOrigin = new LinkedHashMap<>();

  private long sweptMs;

  Proxies(Router router) {
    this.router = router;
  }

  Stream<ProxyClient> stream() {
    return byOrigin.values().stream().flatMap(proxies -> proxies.values().stream());
  }

  /** Handles a {@code REQUEST} message. */
  void request(Peer origin, WireReader message) {
    of(origin)
        .computeIfAbsent(message.number(), id -> new ProxyClient(router, origin, id))
        .received(message);
  }

  void close(Peer origin, ClientMessage.Close close) {
    ProxyClient proxy = of(origin).remove(close.clientId());
    if (proxy != null) {
      router.release(proxy);
    }
  }

  void unblock(Peer origin, ClientMessage.Unblock unblock) {
    ProxyClient proxy = of(origin).get(unblock.clientId());
    if (proxy != null) {
      router.routed.unblock(proxy.client, unblock.asError());
    }
  }

  /** Closes the proxies of a peer whose link was lost. */
  void reset(Peer origin) {
    of(origin).values().forEach(router::release);
    byOrigin.remove(origin);
  }

  /** Monitors the peers that have proxies here, and closes idle proxies. */
  void tick() {
    long nowMs = router.peers.now();
    boolean sweeps = nowMs - sweptMs >= IDLE_TIMEOUT_MS / 4;
    sweptMs = sweeps ? nowMs : sweptMs;
    byOrigin.forEach((origin, proxies) -> {
      if (!proxies.isEmpty()) {
        origin.need();
      }
      if (sweeps) {
        closeIdle(proxies.values().iterator(), IDLE_TIMEOUT_MS);
      }
    });
  }

  /** Frees unused buffers. If memory is short, also closes idle proxies before their timeout. */
  void trim() {
    stream().forEach(ProxyClient::trim);
    if (!byOrigin.isEmpty() && !router.budget.mayRetain(0)) {
      byOrigin.values().forEach(proxies -> closeIdle(proxies.values().iterator(), 0));
    }
  }

  private void closeIdle(Iterator<ProxyClient> proxies, long idleMs) {
    while (proxies.hasNext()) {
      ProxyClient proxy = proxies.next();
      if (proxy.isIdle(idleMs)) {
        proxies.remove();
        router.release(proxy);
      }
    }
  }

  private Map<Long, ProxyClient> of(Peer origin) {
    return byOrigin.computeIfAbsent(origin, _ -> new LinkedHashMap<>());
  }
}
