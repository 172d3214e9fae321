package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.server.NodeTotals;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.reply.ReplyBytes;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Exchanges the statistics that {@code INFO} adds up over the cluster. */
final class InfoTotals {

  private static final Set<String> ALL_SECTIONS = Set.of("all", "everything", "default");
  private static final String KEYSPACE_HEADING = "# Keyspace\r\n";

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

  /**
   * Writes the first {@code INFO} reply with the keys of all replies in its keyspace section. This
   * is the fallback for a cluster with nodes of release 0.2.0, which report their keys only as
   * text.
   */
  static void mergeTexts(List<byte[]> replies, Reply out) {
    if (ReplyBytes.isError(replies.getFirst())) {
      out.raw(replies.getFirst());
      return;
    }
    List<String> texts =
        replies.stream().filter(each -> !ReplyBytes.isError(each)).map(ReplyBytes::text).toList();
    StringBuilder section = new StringBuilder(KEYSPACE_HEADING);
    texts.stream()
        .map(InfoTotals::parse)
        .reduce(NodeTotals.NONE, NodeTotals::plus)
        .databases()
        .forEach((number, keys) -> section.append("db" + number + ":" + keys.infoValue() + "\r\n"));
    out.verbatim(texts.getFirst().replace(KEYSPACE_HEADING + keyspace(texts.getFirst()), section));
  }

  private static NodeTotals parse(String text) {
    SortedMap<Integer, NodeTotals.Keys> databases = new TreeMap<>();
    for (String line : keyspace(text).lines().toList()) {
      // db0:keys=1,expires=0,avg_ttl=0
      String[] numbers = line.substring("db".length()).split("[^0-9]+", -1);
      databases.put(
          Integer.parseInt(numbers[0]),
          new NodeTotals.Keys(
              Long.parseLong(numbers[1]), Long.parseLong(numbers[2]), Long.parseLong(numbers[3])));
    }
    return new NodeTotals(0, databases);
  }

  private static String keyspace(String text) {
    int from = text.indexOf(KEYSPACE_HEADING) + KEYSPACE_HEADING.length();
    int to = text.indexOf("\r\n#", from - 2);
    return text.substring(from, to < 0 ? text.length() : Math.max(from, to));
  }
}
