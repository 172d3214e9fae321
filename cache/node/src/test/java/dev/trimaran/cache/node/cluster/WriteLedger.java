package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.port.Randomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A light load that writes each key once, and the check that acknowledged keys still exist. */
final class WriteLedger {

  private record Write(String keys, long sentMs, long answeredMs) {}

  private record Period(long fromMs, long toMs) {}

  private final SimulatedCluster cluster;
  private final Randomness random;
  private final List<Write> acknowledged = new ArrayList<>();
  private final List<Period> excused = new ArrayList<>();
  private int writes;

  WriteLedger(SimulatedCluster cluster) {
    this.cluster = cluster;
    random = cluster.simulation.randomness();
    next();
  }

  private void next() {
    List<String> nodes = List.copyOf(cluster.running.keySet());
    if (!nodes.isEmpty()) {
      write(cluster.connect(nodes.get(random.nextInt(nodes.size()))));
    }
    // Bursts put several writes in flight at the moment when a disk fills up.
    int pauseMs = random.nextInt(random.nextInt(2) == 0 ? 3 : 500);
    cluster.simulation.at(Duration.ofMillis(pauseMs), this::next);
  }

  private void write(SimulatedClient client) {
    String key = "w" + writes++;
    boolean isPair = random.nextInt(4) == 0;
    long sentMs = cluster.nowMs();
    if (random.nextInt(4) == 0) {
      client.ask("SET " + key + ":expiring x PX " + (1 + random.nextInt(3000)), _ -> {});
    }
    client.ask(
        isPair ? "MSET " + key + " x " + key + ":2 x" : "SET " + key + " x",
        reply -> {
          if (reply.equals("OK")) {
            String keys = isPair ? key + " " + key + ":2" : key;
            acknowledged.add(new Write(keys, sentMs, cluster.nowMs()));
          }
          client.close();
        });
  }

  /** Allows the loss of the writes that were in flight during a period. */
  void excuse(long fromMs, long toMs) {
    excused.add(new Period(fromMs, toMs));
  }

  private boolean isExcused(Write write) {
    return excused.stream()
        .anyMatch(each -> write.answeredMs() >= each.fromMs() && write.sentMs() <= each.toMs());
  }

  /** The durability checker. The cluster must have settled. */
  void check() {
    SimulatedClient reader = cluster.connect("n1");
    for (Write write : List.copyOf(acknowledged)) {
      String reply = isExcused(write) ? "" : cluster.ask(reader, "MGET " + write.keys());
      if (reply.contains("nil") || reply.startsWith("-")) {
        throw new AssertionError("durability: the acknowledged " + write + " reads " + reply);
      }
    }
  }
}
