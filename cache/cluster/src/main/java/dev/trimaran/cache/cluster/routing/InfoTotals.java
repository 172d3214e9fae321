package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.server.NodeTotals;
import dev.trimaran.cache.core.model.Arguments;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Exchanges the statistics that {@code INFO} adds up over the cluster. */
final class InfoTotals {

  private static final Set<String> ALL_SECTIONS = Set.of("all", "everything", "default");

  private InfoTotals() {}

  /** Returns whether an {@code INFO} request selects a section of the default output. */
  static boolean selects(Arguments request, String section) {
    return request.count() == 1
        || IntStream.range(1, request.count())
            .mapToObj(i -> request.text(i).toLowerCase(Locale.ROOT))
            .anyMatch(name -> name.equals(section) || ALL_SECTIONS.contains(name));
  }

  static byte[] encode(NodeTotals totals) {
    Wire out = new Wire().number(totals.blockedClients()).number(totals.databases().size());
    totals
        .databases()
        .forEach((number, keys) ->
            out.number(number)
                .number(keys.count())
                .number(keys.expires())
                .number(keys.averageTtlMs()));
    return out.copy();
  }

  /** Returns the sum of encoded totals. */
  static NodeTotals sum(List<byte[]> encoded) {
    return encoded.stream().map(InfoTotals::decode).reduce(NodeTotals.NONE, NodeTotals::plus);
  }

  private static NodeTotals decode(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    long blockedClients = in.number();
    SortedMap<Integer, NodeTotals.Keys> databases = new TreeMap<>();
    for (int left = in.small(); left > 0; left--) {
      databases.put(in.small(), new NodeTotals.Keys(in.number(), in.number(), in.number()));
    }
    return new NodeTotals(blockedClients, databases);
  }
}
