package dev.trimaran.cache.node.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.protocol.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Clients that record their replies, and the checks of that history. Each write appends a unique
 * word to a string, so a value shows all writes to its key in order.
 */
final class Workload {

  private static final int KEYS = 12;
  private static final long STALE_MS = 2000;
  private static final List<String> CERTAIN_ERRORS =
      List.of("-CLUSTERDOWN", "-NOREPLICAS", "-MOVED");

  /**
   * A request and its reply.
   *
   * @param word the word that the request appends, or an empty string for a read
   * @param staleMs how old its result may be
   */
  private record Operation(
      String key, String word, long staleMs, long begunNanos, long endedNanos, String reply) {

    boolean hasFailed() {
      return reply.startsWith("-");
    }

    boolean wasRejected() {
      return CERTAIN_ERRORS.stream().anyMatch(reply::startsWith);
    }

    /** Returns the length of the value that the request wrote or read. */
    int length() {
      return word.isEmpty() ? reply.length() : Integer.parseInt(reply);
    }
  }

  private final SimulatedCluster cluster;
  private final Randomness random;
  private final String writeLevel;
  private final List<Operation> history = new ArrayList<>();

  /** For each set key, the members that a reply has confirmed, with the request's start time. */
  private final SortedMap<String, Map<String, Long>> members = new TreeMap<>();

  /** Keys that were set once, and when a reply first showed each to be gone. */
  private final List<String> expiring = new ArrayList<>();

  private final Map<String, Long> goneNanos = new HashMap<>();
  private final Map<String, Long> goneRequestNanos = new HashMap<>();
  private final List<String> returned = new ArrayList<>();
  private boolean over;
  private int words;
  private int unanswered;

  Workload(SimulatedCluster cluster, String writeLevel, int clients) {
    this.cluster = cluster;
    this.writeLevel = writeLevel;
    random = cluster.simulation.randomness();
    IntStream.range(0, clients).forEach(number -> connect(number % 2 == 0));
  }

  private void later(int maxMs, Runnable action) {
    cluster.simulation.at(Duration.ofNanos(random.nextInt(maxMs * 1_000_000)), action);
  }

  private void connect(boolean readsQuorum) {
    List<SimulatedCache> all = List.copyOf(cluster.running.values());
    if (all.isEmpty()) {
      later(500, () -> connect(readsQuorum));
      return;
    }
    Session.Port port = random.nextInt(4) == 0 ? Session.Port.CLUSTER : Session.Port.PLAIN;
    SimulatedClient client = new SimulatedClient(all.get(random.nextInt(all.size())), port);
    client.ask(
        "CLIENT CONSISTENCY WRITE " + writeLevel + " READ " + (readsQuorum ? "QUORUM" : "ONE"),
        _ -> later(10, () -> next(client, readsQuorum)));
  }

  /** Sends some requests at once, and more when they are answered. */
  private void next(SimulatedClient client, boolean readsQuorum) {
    if (over) {
      return;
    }
    if (client.isClosed() || random.nextInt(50) == 0) {
      client.close();
      connect(readsQuorum);
      return;
    }
    for (int left = 1 + random.nextInt(4); left > 0; left--) {
      switch (random.nextInt(10)) {
        case 0, 1, 2 -> record(client, "w" + words++ + ",", 0);
        case 3, 4 -> record(client, "", readsQuorum ? 0 : STALE_MS);
        case 5 -> addMember(client);
        case 6 -> expiring(client, readsQuorum);
        default -> other(client);
      }
    }
    unanswered++;
    client.ask(
        "PING",
        _ -> {
          unanswered--;
          later(60, () -> next(client, readsQuorum));
        });
  }

  private void record(SimulatedClient client, String word, long staleMs) {
    String key = "key" + random.nextInt(KEYS);
    long begun = cluster.simulation.nowNanos();
    client.ask(
        word.isEmpty() ? "GET " + key : "APPEND " + key + " " + word,
        reply ->
            history.add(
                new Operation(
                    key,
                    word,
                    staleMs,
                    begun,
                    cluster.simulation.nowNanos(),
                    reply.equals("nil") ? "" : reply)));
  }

  /** Clients add the same members, so that some of the writes change nothing. */
  private void addMember(SimulatedClient client) {
    String key = "set" + random.nextInt(2);
    String member = "m" + cluster.nowMs() / 300;
    long begun = cluster.simulation.nowNanos();
    client.ask(
        "SADD " + key + " " + member,
        reply -> {
          if (!reply.startsWith("-")) {
            members.computeIfAbsent(key, _ -> new TreeMap<>()).merge(member, begun, Math::max);
          }
        });
  }

  private void expiring(SimulatedClient client, boolean readsQuorum) {
    if (expiring.isEmpty() || random.nextInt(4) == 0) {
      String key = "expiring" + words++;
      client.ask(
          "SET " + key + " x PX " + (100 + random.nextInt(2000)),
          reply -> {
            if (reply.equals("OK")) {
              expiring.add(key);
            }
          });
    } else if (readsQuorum) {
      String key = expiring.get(Math.max(0, expiring.size() - 1 - random.nextInt(6)));
      long begun = cluster.simulation.nowNanos();
      client.ask(
          (random.nextInt(5) == 0 ? "GETDEL " : "GET ") + key,
          reply -> {
            if (reply.equals("nil")) {
              goneNanos.putIfAbsent(key, cluster.simulation.nowNanos());
              goneRequestNanos.putIfAbsent(key, begun);
            } else if (reply.equals("x") && goneNanos.getOrDefault(key, Long.MAX_VALUE) < begun) {
              returned.add(key);
            }
          });
    }
  }

  /** Sends writes whose effects depend on the existing data; all replicas must agree on them. */
  private void other(SimulatedClient client) {
    String a = "{" + random.nextInt(6) + "}";
    int n = random.nextInt(8);
    List<String> requests =
        switch (random.nextInt(12)) {
          case 0 -> List.of("RPUSH " + a + "list" + n + " " + words++);
          case 1 ->
              List.of(
                  "LMOVE " + a + "list" + n + " " + a + "list" + random.nextInt(8) + " LEFT RIGHT");
          case 2 -> List.of("RENAME " + a + "list" + n + " " + a + "list" + random.nextInt(8));
          case 3 ->
              List.of(
                  "HINCRBY " + a + "hash f" + n + " 1",
                  "HPEXPIRE " + a + "hash 700 FIELDS 1 f" + n);
          case 4 -> List.of("SADD " + a + "bag " + n + " " + words++, "SPOP " + a + "bag");
          case 5 ->
              List.of(
                  "MULTI",
                  "INCR " + a + "count" + n,
                  "PEXPIRE " + a + "count" + n + " 900",
                  "EXEC");
          case 6 ->
              List.of(
                  "MOVE " + a + "list" + n + " 1", "COPY " + a + "hash " + a + "hash DB 1 REPLACE");
          case 7 -> List.of("XADD " + a + "stream MAXLEN 5 * n " + n);
          case 8 -> List.of("BLPOP " + a + "list" + n + " 0.05");
          case 9 ->
              List.of(
                  "MSET bulk"
                      + random.nextInt(300)
                      + " "
                      + "v".repeat(2000)
                      + " bulk"
                      + random.nextInt(300)
                      + " w");
          case 10 -> List.of("DEL bulk" + random.nextInt(300) + " " + a + "list" + n);
          default -> List.of("SUNIONSTORE " + a + "union " + a + "bag " + a + "union");
        };
    requests.forEach(request -> client.ask(request, _ -> {}));
  }

  void stop() {
    over = true;
  }

  /** Runs until all requests have been answered. Call this after {@link #stop}. */
  void awaitReplies() {
    assertThat(cluster.simulation.runUntil(() -> unanswered == 0, Duration.ofSeconds(30)))
        .as("every request is answered")
        .isTrue();
  }

  long acknowledged() {
    return history.stream().filter(each -> !each.word().isEmpty() && !each.hasFailed()).count();
  }

  /** Returns how many acknowledged writes are missing, although a replica kept its data. */
  long lost(SimulatedClient reader) {
    Map<String, String> values = new HashMap<>();
    return history.stream()
        .filter(each -> !each.word().isEmpty() && !each.hasFailed())
        .filter(this::mustLast)
        .filter(each ->
            !values
                .computeIfAbsent(each.key(), key -> cluster.ask(reader, "GET " + key))
                .contains(each.word()))
        .count();
  }

  /** Returns whether a request began after the last time at which its shard could lose writes. */
  private boolean mustLast(String key, long begunNanos) {
    return begunNanos
        > cluster.mayHaveLostWritesNanos.getOrDefault(cluster.shard(key), Long.MIN_VALUE);
  }

  private boolean mustLast(Operation one) {
    return mustLast(one.key(), one.begunNanos() - one.staleMs() * 1_000_000);
  }

  /** Compares all replies with the values at the end. */
  void check(SimulatedClient reader) {
    for (int number = 0; number < KEYS; number++) {
      String key = "key" + number;
      String reply = cluster.ask(reader, "GET " + key);
      assertThat(reply).doesNotStartWith("-");
      String value = reply.equals("nil") ? "" : reply;
      List<Operation> all = history.stream().filter(each -> each.key().equals(key)).toList();
      checkValues(all, value);
      all.stream()
          .filter(each -> each.hasFailed() || mustLast(each))
          .forEach(each -> checkResult(each, value));
      checkOrder(all.stream().filter(each -> !each.hasFailed() && mustLast(each)).toList());
    }
    members.forEach((key, added) ->
        assertThat(List.of(cluster.ask(reader, "SMEMBERS " + key).split("[\\[\\], ]+")))
            .as("a member that a reply has confirmed stays in its set: %s", key)
            .containsAll(
                added.keySet().stream()
                    .filter(member -> mustLast(key, requireNonNull(added.get(member))))
                    .toList()));
    assertThat(returned)
        .as("an expired or deleted key stays gone")
        .noneMatch(key -> mustLast(key, requireNonNull(goneRequestNanos.get(key))));
  }

  /**
   * Checks the properties that hold even if a shard has lost writes: a loss reverts a value to an
   * earlier state, and never invents, repeats or moves a write within it.
   */
  private static void checkValues(List<Operation> all, String last) {
    Map<String, Operation> writes = new HashMap<>();
    Map<String, Long> seenNanos = new HashMap<>(Map.of(last, Long.MAX_VALUE));
    for (Operation each : all) {
      if (!each.word().isEmpty()) {
        writes.put(each.word(), each);
      } else if (!each.hasFailed()) {
        seenNanos.merge(each.reply(), each.endedNanos(), Math::min);
      }
    }
    Map<String, String> predecessors = new HashMap<>();
    seenNanos.forEach((value, nanos) -> {
      String previous = "";
      int length = 0;
      for (String word : value.isEmpty() ? List.<String>of() : List.of(value.split("(?<=,)"))) {
        Operation write = writes.get(word);
        length += word.length();
        String known = predecessors.putIfAbsent(word, previous);
        boolean holds =
            write != null
                && write.begunNanos() <= nanos
                && (write.hasFailed() ? !write.wasRejected() : write.length() == length)
                && (known == null || known.equals(previous));
        if (!holds) {
          throw new AssertionError(
              "a write has one place in all values: " + write + " in " + value);
        }
        previous = word;
      }
    });
  }

  private static void checkResult(Operation one, String value) {
    int at = value.indexOf(one.word());
    boolean holds;
    String rule;
    if (!one.hasFailed() && one.word().isEmpty()) {
      rule = "no read returns a write that a failover undoes";
      holds = value.startsWith(one.reply());
    } else if (!one.hasFailed()) {
      rule = "an acknowledged write lasts, once and in its place";
      holds = at + one.word().length() == one.length() && at == value.lastIndexOf(one.word());
    } else if (one.wasRejected()) {
      rule = "a refused write has no effect";
      holds = one.word().isEmpty() || at < 0;
    } else {
      rule = "any other error says that a write may or may not last, once";
      holds =
          (one.reply().equals(SimulatedClient.CLOSED) || one.reply().contains("may or may not"))
              && (one.word().isEmpty() || at == value.lastIndexOf(one.word()));
    }
    if (!holds) {
      throw new AssertionError(rule + ": " + one + " and " + value);
    }
  }

  /** Linearizable: no operation has a shorter value than one that had ended before it began. */
  private static void checkOrder(List<Operation> all) {
    TreeMap<Long, Integer> longest = new TreeMap<>(Map.of(Long.MIN_VALUE, 0));
    all.forEach(each ->
        longest.put(each.endedNanos(), Math.max(each.length(), longest.lastEntry().getValue())));
    for (Operation each : all) {
      int before = longest.lowerEntry(each.begunNanos() - each.staleMs() * 1_000_000).getValue();
      if (each.length() - each.word().length() < before) {
        throw new AssertionError(
            "no reply is older than its level allows: " + each + " after a length of " + before);
      }
    }
  }
}
