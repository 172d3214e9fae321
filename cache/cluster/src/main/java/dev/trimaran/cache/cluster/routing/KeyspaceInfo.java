package dev.trimaran.cache.cluster.routing;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The section {@code Keyspace} of {@code INFO}, for all nodes together. */
final class KeyspaceInfo {

  private static final String HEADING = "# Keyspace\r\n";

  private KeyspaceInfo() {}

  /** The first text, with the keys of all texts in its section. */
  static String merge(List<String> texts) {
    SortedMap<Integer, long[]> databases = new TreeMap<>();
    for (String text : texts) {
      for (String line : section(text).lines().toList()) {
        // db0:keys=1,expires=0,avg_ttl=0
        String[] numbers = line.substring("db".length()).split("[^0-9]+", -1);
        long[] sums = databases.computeIfAbsent(Integer.parseInt(numbers[0]), _ -> new long[3]);
        long expires = Long.parseLong(numbers[2]);
        sums[0] += Long.parseLong(numbers[1]);
        sums[1] += expires;
        sums[2] +=
            expires == 0
                ? 0
                : (long) ((double) (Long.parseLong(numbers[3]) - sums[2]) * expires / sums[1]);
      }
    }
    StringBuilder lines = new StringBuilder(HEADING);
    databases.forEach((number, sums) ->
        lines.append(
            String.format(
                Locale.ROOT,
                "db%d:keys=%d,expires=%d,avg_ttl=%d\r\n",
                number,
                sums[0],
                sums[1],
                sums[2])));
    return texts.getFirst().replace(HEADING + section(texts.getFirst()), lines);
  }

  private static String section(String text) {
    int from = text.indexOf(HEADING) + HEADING.length();
    int to = text.indexOf("\r\n#", from - 2);
    return text.substring(from, to < 0 ? text.length() : Math.max(from, to));
  }
}
