package dev.trimaran.cache.node.differential;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Pools of argument values, by kind. The pools are small, so that commands often use the same keys
 * and values. Each line of {@code pools.txt} has the form {@code kind: word word ...}. A word
 * before {@code |} is drawn four times as often as a word after it, and {@code <other>} draws from
 * another kind. This class generates the values of some kinds.
 */
final class Pools {

  /** The number of recent {@code NEW_ID} values from which {@code OLD_ID} is drawn. */
  private static final int RECENT_IDS = 20;

  private record Pool(List<String> often, List<String> seldom) {}

  private final Map<String, Pool> pools = new HashMap<>();

  Pools() throws IOException {
    for (String line : CommandGrammar.lines("pools.txt")) {
      int colon = line.indexOf(':');
      String[] halves = line.substring(colon + 1).split("(?<= )\\|(?= )", 2);
      pools.put(
          line.substring(0, colon).strip(),
          new Pool(split(halves[0]), halves.length > 1 ? split(halves[1]) : List.of()));
    }
  }

  private static List<String> split(String words) {
    return words.isBlank() ? List.of() : List.of(words.strip().split(" +"));
  }

  boolean has(String kind) {
    return pools.containsKey(kind) || !many(kind, 0).isEmpty();
  }

  /** One or more words of a kind. */
  List<byte[]> draw(String kind, DrawContext draw) {
    List<byte[]> many = many(kind, draw.random().nextInt(1000));
    return many.isEmpty() ? List.of(one(kind, draw)) : many;
  }

  private byte[] one(String kind, DrawContext draw) {
    Pool pool = pools.get(kind);
    if (pool == null) {
      throw new IllegalArgumentException("no pool is called " + kind);
    }
    Random random = draw.random();
    int often = pool.often().size();
    int chance = random.nextInt(often * 4 + pool.seldom().size());
    String word =
        chance < often * 4 ? pool.often().get(chance / 4) : pool.seldom().get(chance - often * 4);
    if (word.startsWith("<") && word.endsWith(">")) {
      return one(word.substring(1, word.length() - 1), draw);
    }
    return switch (word) {
      case "''" -> new byte[0];
      case "UNIQUE_S" -> Answer.latin(String.valueOf(unique(draw)));
      case "UNIQUE_MS" -> Answer.latin(unique(draw) + "000");
      case "NEW_ID" -> streamId(draw.count().incrementAndGet());
      case "OLD_ID" -> streamId(Math.max(1, draw.count().get() - random.nextInt(RECENT_IDS)));
      default -> word.startsWith("TIMES") ? times(word) : Words.unescape(word);
    };
  }

  /**
   * Returns a TTL in seconds that is far from all others in this sequence, so that comparisons do
   * not depend on timing. Values alternate between high and low to cover both outcomes of GT and
   * LT.
   */
  private static long unique(DrawContext draw) {
    int n = draw.count().getAndIncrement();
    return n % 2 == 0 ? 10_000_000L + n * 100L : 9_000_000L - n * 100L;
  }

  /** Returns the nth stream entry ID. Three consecutive IDs share a millisecond. */
  private static byte[] streamId(int n) {
    return Answer.latin(n / 3 + "-" + n % 3);
  }

  private static byte[] times(String word) {
    String[] parts = word.split(",", -1);
    return Answer.latin(parts[2].repeat(Integer.parseInt(parts[1])));
  }

  private static List<byte[]> many(String kind, int from) {
    return switch (kind) {
      case "manyfields" -> run(540, i -> Words.of("f" + i, "v" + (i + from)));
      case "manymembers" -> run(200, i -> Words.of("m" + (i + from)));
      case "manyscores" -> run(200, i -> Words.of(String.valueOf((i * 7) % 50), "m" + i));
      case "manyints" -> run(560, i -> Words.of(String.valueOf(i * 3 + from)));
      case "manyvalues" -> run(200, i -> Words.of("v" + (i % 60)));
      default -> List.of();
    };
  }

  private interface Row {
    List<byte[]> at(int i);
  }

  private static List<byte[]> run(int times, Row row) {
    List<byte[]> words = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      words.addAll(row.at(i));
    }
    return words;
  }
}
