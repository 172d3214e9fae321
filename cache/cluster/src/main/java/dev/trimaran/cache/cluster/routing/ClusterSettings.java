package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Applies parameters and scripts on every node of the cluster. */
final class ClusterSettings {

  private record Parameter(long setMs, Arguments request) {}

  private final Router router;
  private final Peers peers;

  /** What clients have set, for nodes that start later; the latest of each counts. */
  private final SortedMap<String, Parameter> parameters = new TreeMap<>();

  ClusterSettings(Router router) {
    this.router = router;
    peers = router.peers;
  }

  private void send(Collection<Peer> to, ClientMessageKind kind, Consumer<Wire> body) {
    for (Peer peer : to) {
      if (!peer.isSelf() && !peer.isLost()) {
        body.accept(kind.begin(peer.clients()));
        peer.clients().end();
      }
    }
  }

  /** Lets the other nodes run a request that has run here. */
  void send(CommandSpec spec, Arguments request) {
    if (!spec.name().equals("config|set")) {
      send(peers.all(), ClientMessageKind.BROADCAST, out -> out.number(0).request(0, request));
      return;
    }
    for (int i = 2; i + 1 < request.count(); i += 2) {
      String name = request.text(i).toLowerCase(Locale.ROOT);
      Parameter before = parameters.get(name);
      long setMs = Math.max(peers.wallMs(), before == null ? 0 : before.setMs() + 1);
      Parameter set =
          new Parameter(
              setMs,
              Arguments.of(request.copy(0), request.copy(1), request.copy(i), request.copy(i + 1)));
      parameters.put(name, set);
      send(peers.all(), set);
    }
  }

  private void send(Collection<Peer> to, Parameter parameter) {
    send(
        to,
        ClientMessageKind.BROADCAST,
        out -> out.number(parameter.setMs()).request(0, parameter.request()));
  }

  void greet(Peer peer) {
    parameters.values().forEach(parameter -> send(List.of(peer), parameter));
  }

  void run(WireReader message) {
    long setMs = message.number();
    Arguments request = new Arguments();
    message.request(request);
    if (setMs != 0) {
      String name = request.text(2).toLowerCase(Locale.ROOT);
      Parameter before = parameters.get(name);
      if (before != null && before.setMs() >= setMs) {
        return;
      }
      parameters.put(name, new Parameter(setMs, request.detached()));
    }
    router.runForNode(request);
  }
}
