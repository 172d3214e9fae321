package dev.trimaran.learn.simulator;

import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The simulated network links between the nodes, with their partitions, delays and losses. */
public final class Links {

  private static final int DEFAULT_DELAY_MILLIS = 3;

  private final boolean[][] cut;
  private final int[][] extraMillis;
  private final TimeKeyedRandomness[][] dice;
  private final Consumer<String> story;
  private int lossPercent;
  private int duplicatePercent;
  private int delayMillis = DEFAULT_DELAY_MILLIS;

  Links(int nodes, IntFunction<TimeKeyedRandomness> diceOf, Consumer<String> story) {
    this.story = story;
    cut = new boolean[nodes + 1][nodes + 1];
    extraMillis = new int[nodes + 1][nodes + 1];
    dice = new TimeKeyedRandomness[nodes + 1][nodes + 1];
    for (int from = 1; from <= nodes; from++) {
      for (int to = 1; to <= nodes; to++) {
        dice[from][to] = diceOf.apply(100 * from + to);
      }
    }
  }

  /** Partitions these nodes from all others, and restores every other link. */
  public void partition(int... group) {
    var inside = new boolean[cut.length];
    var names = new StringBuilder();
    for (int node : group) {
      inside[node] = true;
      names.append(" n").append(node);
    }
    for (int from = 1; from < cut.length; from++) {
      for (int to = 1; to < cut.length; to++) {
        cut[from][to] = inside[from] != inside[to];
      }
    }
    story.accept("a network partition separates" + names + " from the other nodes");
  }

  /** Cuts one direction of one link. */
  public void cut(int from, int to) {
    cut[from][to] = true;
    story.accept("messages from n" + from + " to n" + to + " are lost");
  }

  /** Restores every link that was cut. */
  public void heal() {
    boolean any = false;
    for (boolean[] row : cut) {
      for (int to = 0; to < row.length; to++) {
        any |= row[to];
        row[to] = false;
      }
    }
    if (any) {
      story.accept("the network heals");
    }
  }

  /** Adds a delay to all further messages in one direction. */
  public void slow(int from, int to, int millis) {
    extraMillis[from][to] = millis;
    story.accept(
        "messages from n" + from + " to n" + to + (millis == 0 ? " are fast again" : " are slow"));
  }

  /**
   * Makes all links lose, duplicate and delay messages. {@code loss} and {@code repeat} are
   * percentages. The delays are random, so messages are also reordered.
   */
  public void makeUnreliable(int loss, int repeat, int maxDelayMillis) {
    lossPercent = loss;
    duplicatePercent = repeat;
    delayMillis = maxDelayMillis;
    story.accept(
        "links lose "
            + loss
            + "% of messages, duplicate "
            + repeat
            + "%, and take up to "
            + maxDelayMillis
            + " ms");
  }

  /** Removes all network faults. */
  public void removeFaults() {
    heal();
    if (lossPercent + duplicatePercent > 0 || delayMillis != DEFAULT_DELAY_MILLIS) {
      story.accept("all links are reliable again");
    }
    lossPercent = 0;
    duplicatePercent = 0;
    delayMillis = DEFAULT_DELAY_MILLIS;
  }

  /**
   * Lists the faults of a node's outgoing links in the format of a trace, such as {@code n2=cut}.
   */
  String faultsFrom(int from) {
    var faults = new StringJoiner(",");
    for (int to = 1; to < cut.length; to++) {
      if (cut[from][to] || extraMillis[from][to] > 0) {
        faults.add("n" + to + (cut[from][to] ? "=cut" : "=slow"));
      }
    }
    return faults.toString();
  }

  boolean isCut(int from, int to) {
    return cut[from][to];
  }

  /** Returns how many times a message arrives: 0, 1 or 2. */
  int copies(int from, int to) {
    int roll = dice[from][to].nextInt(100);
    if (cut[from][to] || roll < lossPercent) {
      return 0;
    }
    return roll < lossPercent + duplicatePercent ? 2 : 1;
  }

  int delay(int from, int to) {
    return 1 + dice[from][to].nextInt(delayMillis) + extraMillis[from][to];
  }
}
