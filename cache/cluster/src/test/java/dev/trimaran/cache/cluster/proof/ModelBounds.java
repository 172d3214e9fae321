package dev.trimaran.cache.cluster.proof;

import dev.trimaran.base.Checks;
import java.util.List;
import java.util.Locale;

/**
 * The size of a model, and how often each event may happen in one trace.
 *
 * @param members how many of the nodes are in the set of in-sync replicas at the start
 */
record ModelBounds(int nodes, int members, Counts max) {

  /** Actions that a trace may repeat only a limited number of times. */
  enum Event {
    WRITES,
    READS,
    FAILOVERS,
    HANDOVERS,
    RENEWALS,
    CHANGES,
    RESYNCS,
    RESTARTS,
    /** A frame stays in the network while other things happen. */
    DELAYS
  }

  /** A number from 0 to 127 for each event, in seven bits each. */
  record Counts(long bits) {

    static final Counts ZERO = new Counts(0);
    private static final int MAX = 127;

    int of(Event event) {
      return (int) (bits >>> (7 * event.ordinal())) & MAX;
    }

    Counts plus(Event event, int count) {
      Checks.argument(count >= 0 && of(event) + count <= MAX, "a bound is 0 to 127");
      return new Counts(bits + ((long) count << (7 * event.ordinal())));
    }
  }

  /** Reads a text such as {@code nodes=3 members=2 writes=1}. Other events never happen. */
  static ModelBounds of(String text) {
    int nodes = 3;
    int members = 0;
    Counts max = Counts.ZERO;
    for (String bound : List.of(text.strip().split("[ ,]+", -1))) {
      String name = bound.substring(0, bound.indexOf('='));
      int value = Integer.parseInt(bound.substring(name.length() + 1));
      switch (name) {
        case "nodes" -> nodes = value;
        case "members" -> members = value;
        default -> max = max.plus(Event.valueOf(name.toUpperCase(Locale.ROOT)), value);
      }
    }
    return new ModelBounds(nodes, members == 0 ? nodes : members, max);
  }
}
