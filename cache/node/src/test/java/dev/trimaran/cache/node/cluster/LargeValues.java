package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Randomness;
import java.time.Duration;
import java.util.List;

/**
 * Builds a value that is larger than {@link #MAX_QUEUED_BYTES} from small writes, and keeps
 * changing it during the faults. The value must reach new replicas in bounded slices, and arrive
 * intact.
 */
final class LargeValues {

  /** The maximum number of bytes that a node may queue for a replica, however large a value is. */
  static final long MAX_QUEUED_BYTES = 1 << 20;

  private static final int VALUE_BYTES = 3 << 19;
  private static final String KEY = "large";

  private enum Type {
    STRING("STRLEN"),
    LIST("LLEN"),
    SET("SCARD"),
    SORTED_SET("ZCARD"),
    HASH("HLEN"),
    HASH_WITH_TTLS("HLEN"),
    STREAM("XLEN");

    final String lengthCommand;

    Type(String lengthCommand) {
      this.lengthCommand = lengthCommand;
    }
  }

  private final SimulatedCluster cluster;
  private final Randomness random;
  private final Type type;
  private final int elements;
  private final String padding;
  private final long initialLength;
  private SimulatedClient writer;
  private int next;

  LargeValues(SimulatedCluster cluster) {
    this.cluster = cluster;
    random = cluster.simulation.randomness();
    type = Type.values()[random.nextInt(Type.values().length)];
    elements = random.nextInt(3) == 0 ? 2500 : 300;
    padding = "x".repeat(VALUE_BYTES / elements);
    cluster.note("a large " + type + " of " + elements + " elements");
    writer = cluster.connect(cluster.row(KEY).primary().node());
    if (type == Type.STREAM) {
      cluster.ask(writer, "XGROUP CREATE large group 0 MKSTREAM");
    }
    while (next < elements) {
      add(padding).forEach(request -> writer.ask(request, _ -> {}));
      if (next % (elements / 25) == 0) {
        cluster.ask(writer, "WAIT " + (cluster.row(KEY).inSync().size() - 1) + " 0");
      }
    }
    initialLength = length(writer);
    cluster.invariants.limitQueues(MAX_QUEUED_BYTES, "a large " + type);
    if (random.nextInt(4) > 0) {
      change(1 << (5 + random.nextInt(5)), cluster.nowMs() + 10_000);
    }
    // Make sure that the value is transferred at least once.
    String victim = cluster.row(KEY).inSync().get(random.nextInt(2)).node();
    cluster.loseDirectory(victim);
    cluster.start(victim, 0);
  }

  private List<String> add(String text) {
    int number = next++;
    return switch (type) {
      case STRING -> List.of("APPEND large " + number + text);
      case LIST -> List.of((number % 2 == 0 ? "LPUSH" : "RPUSH") + " large " + number + text);
      case SET -> List.of("SADD large " + number + text);
      case SORTED_SET -> List.of("ZADD large " + number % 97 + " " + number + text);
      case HASH -> List.of("HSET large f" + number + " " + text);
      // The TTLs outlast all jumps of the clocks.
      case HASH_WITH_TTLS ->
          List.of(
              "HSET large f" + number + " " + text,
              "HEXPIRE large " + (86_400_000 + number) + " FIELDS 1 f" + number / 2);
      case STREAM ->
          number % 8 == 0
              ? List.of(
                  "XADD large * f " + text,
                  "XREADGROUP GROUP group c" + number % 3 + " COUNT 2 STREAMS large >")
              : List.of("XADD large * f " + text);
    };
  }

  /** Returns a write that changes an existing element, or that depends on one. */
  private String update() {
    int number = random.nextInt(elements);
    return switch (type) {
      case STRING -> "SETRANGE large " + random.nextInt(VALUE_BYTES) + " y";
      case LIST -> "LMOVE large large LEFT RIGHT";
      case SET -> "SADD large " + number + padding;
      case SORTED_SET -> "ZINCRBY large 50 " + number + padding;
      case HASH, HASH_WITH_TTLS -> "HSET large f" + number + " y";
      case STREAM -> "XAUTOCLAIM large group c" + number % 4 + " 0 0 COUNT 2 JUSTID";
    };
  }

  private void change(int intervalMs, long untilMs) {
    if (writer.isClosed() && !cluster.running.isEmpty()) {
      writer = cluster.connect(cluster.running.firstKey());
    }
    for (String request : random.nextInt(2) == 0 ? add("y") : List.of(update())) {
      writer.ask(request, _ -> {});
    }
    if (cluster.nowMs() < untilMs) {
      cluster.simulation.at(
          Duration.ofMillis(random.nextInt(2 * intervalMs)), () -> change(intervalMs, untilMs));
    }
  }

  private long length(SimulatedClient reader) {
    return Long.parseLong(cluster.ask(reader, type.lengthCommand + " " + KEY));
  }

  /** Checks that no element is missing. {@link Invariants} compares the replicas. */
  void check(SimulatedClient reader) {
    if (!cluster.mayHaveLostWritesNanos.containsKey(cluster.shard(KEY))) {
      assertThat(length(reader))
          .as("a large %s keeps its elements", type)
          .isGreaterThanOrEqualTo(initialLength);
    }
  }
}
