package dev.trimaran.cache.cluster.model;

import java.util.BitSet;
import java.util.Collection;
import java.util.StringJoiner;

/** Receives messages for the server log. */
public interface Notices {

  void info(String text);

  void warn(String text);

  /** Formats shard numbers as ranges, such as {@code 0-3,7}. */
  static String ranges(Collection<Integer> shards) {
    BitSet all = new BitSet();
    shards.forEach(all::set);
    StringJoiner text = new StringJoiner(",");
    for (int from = all.nextSetBit(0); from >= 0; from = all.nextSetBit(all.nextClearBit(from))) {
      int to = all.nextClearBit(from) - 1;
      text.add(from == to ? Integer.toString(from) : from + "-" + to);
    }
    return text.toString();
  }
}
