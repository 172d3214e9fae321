package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.List;

/**
 * Restarts the nodes of an almost full cluster, one at a time, while a client keeps writing. The
 * data always fits when all nodes are running, so the following must hold:
 *
 * <ul>
 *   <li>Restoring redundancy evicts no key and rejects no write.
 *   <li>A clean restart logs no warning, even if all nodes restart together.
 * </ul>
 */
final class Maintenance {

  private static final long LIMIT_BYTES = 4 << 20;
  private static final int VALUE_BYTES = 8000;

  /** The client adds keys during the restarts, until a node would be this full, in percent. */
  private static final int MAX_PERCENT = 88;

  private final SimulatedCluster cluster;
  private final Simulation simulation;
  private final Randomness random;
  private SimulatedClient client;
  private int keys;
  private int maxKeys;
  private int increments;

  Maintenance(Simulation simulation, SimulatedCluster.Shape shape) {
    this.simulation = simulation;
    random = simulation.randomness();
    Policy policy = Policy.values()[random.nextInt(Policy.values().length)];
    cluster =
        new SimulatedCluster(
            simulation, shape.withMemory(LIMIT_BYTES, policy.text()), 3 + random.nextInt(2));
    client = cluster.connect("n1");
  }

  void run() {
    int percent = 50 + random.nextInt(36);
    while (fullestBytes() < LIMIT_BYTES * percent / 100) {
      addKey();
    }
    maxKeys = keys + keys * Math.min(10, MAX_PERCENT - percent) / 100;
    for (int restarts = 1 + random.nextInt(2); restarts > 0; restarts--) {
      restart("n" + (1 + random.nextInt(cluster.running.size())));
    }
    if (cluster.shape.persists() && random.nextInt(2) == 0) {
      restartAll();
    }
    assertThat(cluster.ask(client, "GET counter")).isEqualTo(Integer.toString(increments));
    assertThat(cluster.ask(client, "DBSIZE"))
        .as("a restart keeps all keys")
        .isEqualTo(Integer.toString(keys + 1));
  }

  private long fullestBytes() {
    return cluster.running.values().stream()
        .mapToLong(cache -> cache.store.usedBytes())
        .max()
        .orElseThrow();
  }

  /** Every second key has a TTL, so that the volatile policies have something to evict. */
  private void addKey() {
    write("SETRANGE k" + keys + " " + VALUE_BYTES + " v");
    if (keys % 2 == 0) {
      write("EXPIRE k" + keys + " 86400");
    }
    keys++;
  }

  private void write(String request) {
    assertThat(cluster.ask(client, request))
        .as("restoring redundancy rejects no write")
        .doesNotStartWith("-");
  }

  private void restart(String name) {
    client = cluster.connect(name.equals("n1") ? "n2" : "n1");
    cluster.log.clear();
    boolean isClean = random.nextInt(3) > 0;
    if (isClean) {
      cluster.cache(name).stop();
      while (cluster.running.containsKey(name)) {
        work(50);
      }
    } else {
      cluster.kill(name);
      simulation.run(Duration.ofSeconds(2)); // A write during the failover could fail.
    }
    boolean isLate = random.nextInt(6) == 0;
    if (isLate) {
      simulation.run(Duration.ofSeconds(62));
    }
    work(500 + random.nextInt(3000));
    cluster.start(name, random.nextInt(500));
    work(1000);
    cluster.settle();
    checkNoEvictions();
    if (isClean && !isLate) {
      checkNoWarnings();
    }
  }

  private void work(long ms) {
    for (long endMs = cluster.nowMs() + ms; cluster.nowMs() < endMs; ) {
      write("INCR counter");
      increments++;
      if (keys < maxKeys) {
        addKey();
      }
      simulation.run(Duration.ofMillis(50));
      checkNoEvictions();
    }
  }

  private void restartAll() {
    cluster.log.clear();
    List<String> names = List.copyOf(cluster.running.keySet());
    names.forEach(name -> cluster.cache(name).stop());
    assertThat(simulation.runUntil(cluster.running::isEmpty, Duration.ofMinutes(1))).isTrue();
    for (String name : names) {
      cluster.start(name, random.nextInt(500));
      simulation.run(Duration.ofMillis(random.nextInt(500)));
    }
    cluster.settle();
    client = cluster.connect("n1");
    checkNoEvictions();
    checkNoWarnings();
  }

  private void checkNoEvictions() {
    for (SimulatedCache cache : cluster.running.values()) {
      if (cache.store.evicted() > 0) {
        throw new AssertionError(
            "restoring redundancy evicts no key, but %s has evicted %s of %s keys"
                .formatted(cache.name, cache.store.evicted(), keys));
      }
    }
  }

  private void checkNoWarnings() {
    assertThat(cluster.warnings()).as("a clean restart logs no warning").isEmpty();
  }
}
