package dev.trimaran.learn.week;

import static dev.trimaran.learn.week.QuorumRules.BLOCKED_HINT;
import static dev.trimaran.learn.week.QuorumRules.HINTS;
import static dev.trimaran.learn.week.QuorumRules.KEPT_HINT;
import static dev.trimaran.learn.week.QuorumRules.NEEDLESS_REPAIR;
import static dev.trimaran.learn.week.QuorumRules.NOT_DELIVERED;
import static dev.trimaran.learn.week.QuorumRules.NOT_REPAIRED;
import static dev.trimaran.learn.week.QuorumRules.NOT_WRITTEN;
import static dev.trimaran.learn.week.QuorumRules.OLD_HINT;
import static dev.trimaran.learn.week.QuorumRules.STALE_READ;
import static dev.trimaran.learn.week.QuorumRules.STRICT_READ;
import static dev.trimaran.learn.week.QuorumRules.STRICT_WRITE;
import static dev.trimaran.learn.week.QuorumRules.WEAK_READ;
import static dev.trimaran.learn.week.QuorumRules.WEAK_WRITE;

import dev.trimaran.base.Checks;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.quorum.Coordinator;
import dev.trimaran.learn.quorum.Replicas;
import dev.trimaran.learn.quorum.Versioned;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The graded steps of week 8, in which the learner writes the coordinator of a leaderless store.
 * Each key has three replicas, and a read or write needs a quorum of two.
 */
final class QuorumWeek {

  private static final List<String> NODES = List.of("a", "b", "c", "d");
  private static final List<String> KEYS = List.of("x", "y");

  private enum Kind {
    PUT,
    GET,
    HAND_OFF,
    CUT,
    LOSE_CONFIRMATIONS,
    HEAL
  }

  private record Action(Kind kind, int side, String key, String node, int timestamp) {}

  /**
   * One instance of the learner's coordinator, together with its simulated network links to the
   * storage nodes. This class checks each result of the coordinator against the data that the nodes
   * actually store.
   */
  private static final class CoordinatorHarness implements Replicas {
    final Set<String> unreachable = new HashSet<>();
    final Set<String> losingAcks = new HashSet<>();
    final Coordinator coordinator;
    private final String name;
    private final Map<String, Versioned> data;
    private final Story story;
    private int writes;

    CoordinatorHarness(
        String name,
        Function<Replicas, Coordinator> factory,
        Map<String, Versioned> data,
        Story story) {
      this.name = name;
      this.data = data;
      this.story = story;
      coordinator = factory.apply(this);
    }

    @Override
    public List<String> of(String key) {
      return key.equals("x") ? NODES.subList(0, 3) : NODES.subList(1, 4);
    }

    @Override
    public boolean write(String node, String key, Versioned value) {
      Checks.argument(
          of(key).contains(node), "cannot write to a node that is not a replica of the key");
      writes++;
      if (!unreachable.contains(node) && value.isNewerThan(storedValue(node, key))) {
        data.put(node + key, value);
      }
      return !unreachable.contains(node) && !losingAcks.contains(node);
    }

    @Override
    public Optional<Versioned> read(String node, String key) {
      Checks.argument(
          of(key).contains(node), "cannot read from a node that is not a replica of the key");
      return unreachable.contains(node) ? Optional.empty() : Optional.of(storedValue(node, key));
    }

    Versioned storedValue(String node, String key) {
      return data.getOrDefault(node + key, Versioned.NONE);
    }

    void connectAllExcept(String... missing) {
      unreachable.clear();
      losingAcks.clear();
      unreachable.addAll(List.of(missing));
      story.add(
          "%s can reach all nodes%s",
          name, unreachable.isEmpty() ? "" : " except " + List.of(missing));
    }

    private List<String> reachable(String key) {
      return of(key).stream().filter(node -> !unreachable.contains(node)).toList();
    }

    private void narrate(String action, Object result, String key) {
      if (story.isRecording()) {
        story.add(
            "%s: %s returns %s  => %s",
            name,
            action,
            result,
            of(key).stream().map(n -> n + " has " + storedValue(n, key)).toList());
      }
    }

    boolean put(String key, String text, long timestamp) {
      var value = new Versioned(text, timestamp, name);
      boolean done = coordinator.put(key, value);
      narrate("put " + key + " " + value, done, key);
      long confirmed = reachable(key).stream().filter(n -> !losingAcks.contains(n)).count();
      for (String node : reachable(key)) {
        Versioned stored = storedValue(node, key);
        NOT_WRITTEN.require(
            !value.isNewerThan(stored),
            "the value on %s: expected %s, got %s",
            node,
            value,
            stored);
      }
      Rule rule = done ? WEAK_WRITE : STRICT_WRITE;
      rule.expect(
          "the result of put with " + confirmed + " of 3 acknowledgments", confirmed >= 2, done);
      return done;
    }

    /**
     * Reads a key and checks the result. If {@code checkRepair} is true, also checks that the
     * coordinator has updated the stale replicas.
     */
    Optional<Versioned> get(String key, boolean checkRepair) {
      List<Versioned> responses =
          reachable(key).stream().map(node -> storedValue(node, key)).toList();
      Optional<Versioned> newest =
          responses.stream()
              .reduce((x, y) -> x.isNewerThan(y) ? x : y)
              .filter(_ -> responses.size() > 1);
      writes = 0;
      Optional<Versioned> result = coordinator.get(key);
      narrate("get " + key, describe(result), key);
      if (!newest.equals(result)) {
        Rule rule = newest.isEmpty() ? WEAK_READ : result.isEmpty() ? STRICT_READ : STALE_READ;
        rule.expect(
            "the result of get with the responses " + responses,
            describe(newest),
            describe(result));
      }
      if (checkRepair && newest.isPresent()) {
        for (String node : reachable(key)) {
          NOT_REPAIRED.expect("the value on " + node, newest.get(), storedValue(node, key));
        }
        long stale = responses.stream().filter(newest.get()::isNewerThan).count();
        NEEDLESS_REPAIR.expect("the number of writes during get", stale, (long) writes);
      }
      return result;
    }

    /**
     * Calls the coordinator's {@code handOff()}, and returns the number of writes that the
     * coordinator sent.
     */
    int handOff() {
      writes = 0;
      story.add("%s: handOff", name);
      coordinator.handOff();
      return writes;
    }
  }

  private QuorumWeek() {}

  private static String describe(Optional<Versioned> result) {
    return result
        .map(value -> value.equals(Versioned.NONE) ? "Versioned.NONE" : value.toString())
        .orElse("Optional.empty()");
  }

  static Week week() {
    return new Week(
        8,
        "Quorums, read repair and partitions",
        "MyCoordinator",
        3,
        List.of(
            Step.example("put", "writes to a quorum", QuorumWeek::put),
            Step.example(
                "get", "reads the newest value from a quorum", attempt -> get(attempt, false)),
            Step.example(
                "repair", "repairs stale replicas on a read", attempt -> get(attempt, true)),
            Step.story("hints", "delivers missed writes", QuorumWeek::hints),
            Step.story(
                "lost-update", "shows that quorums can lose an update", QuorumWeek::lostUpdate),
            Step.seeds("partitions", "converges after partitions", QuorumWeek::seeds)));
  }

  private static List<CoordinatorHarness> harnesses(Attempt attempt, Story story) {
    Function<Replicas, Coordinator> factory = attempt.factory(Coordinator.class, Replicas.class);
    Map<String, Versioned> data = new HashMap<>();
    return List.of(
        new CoordinatorHarness("P", factory, data, story),
        new CoordinatorHarness("Q", factory, data, story));
  }

  private static void put(Attempt attempt) {
    CoordinatorHarness side = harnesses(attempt, attempt.story()).getFirst();
    side.put("x", "red", 1);
    side.connectAllExcept("a");
    side.put("x", "green", 2);
    side.connectAllExcept("a", "b");
    side.put("x", "blue", 3);
    side.connectAllExcept();
    side.losingAcks.addAll(List.of("b", "c"));
    attempt.story().add("acknowledgments from b and c to P are lost");
    side.put("x", "black", 4);
  }

  private static void get(Attempt attempt, boolean checkRepair) {
    for (String stale : NODES.subList(0, 3)) {
      attempt.story().clear();
      List<CoordinatorHarness> harnesses = harnesses(attempt, attempt.story());
      CoordinatorHarness reader = harnesses.getLast();
      reader.get("x", checkRepair);
      harnesses.getFirst().put("x", "red", 1);
      harnesses.getFirst().connectAllExcept(stale);
      harnesses.getFirst().put("x", "green", 2);
      reader.connectAllExcept(
          NODES.stream().limit(3).filter(node -> !node.equals(stale)).toArray(String[]::new));
      reader.get("x", checkRepair);
      reader.connectAllExcept();
      reader.get("x", checkRepair);
      reader.connectAllExcept(stale);
      reader.get("x", checkRepair);
      reader.connectAllExcept("a", "b");
      reader.get("x", checkRepair);
    }
    for (String stale : NODES.subList(0, 3)) {
      attempt.story().clear();
      List<CoordinatorHarness> harnesses = harnesses(attempt, attempt.story());
      CoordinatorHarness p = harnesses.getFirst();
      CoordinatorHarness q = harnesses.getLast();
      // Both writes have the same timestamp, so the writer's name decides.
      p.put("x", "red", 1);
      q.connectAllExcept(stale);
      q.put("x", "green", 1);
      p.get("x", checkRepair);
      // The replica that misses the first write of a key responds with NONE.
      q.connectAllExcept("d");
      q.put("y", "blue", 2);
      p.get("y", checkRepair);
    }
  }

  private static void hints(Attempt attempt) {
    CoordinatorHarness side = harnesses(attempt, attempt.story()).getFirst();
    side.connectAllExcept("c");
    side.put("x", "green", 2);
    side.put("x", "red", 1);
    side.put("y", "blue", 3);
    side.handOff();
    side.connectAllExcept();
    side.handOff();
    Rule rule = side.storedValue("c", "x").value().equals("red") ? OLD_HINT : NOT_DELIVERED;
    rule.expect("key x on node c", new Versioned("green", 2, "P"), side.storedValue("c", "x"));
    NOT_DELIVERED.expect(
        "key y on node c", new Versioned("blue", 3, "P"), side.storedValue("c", "y"));
    KEPT_HINT.expect("the number of writes after all hints were delivered", 0, side.handOff());
    oneReplicaReturns(attempt, "a", "x", "d");
    oneReplicaReturns(attempt, "d", "y", "a");
  }

  private static void oneReplicaReturns(Attempt attempt, String node, String key, String down) {
    attempt.story().clear();
    CoordinatorHarness side = harnesses(attempt, attempt.story()).getFirst();
    side.connectAllExcept("a", "d");
    KEYS.forEach(each -> side.put(each, "red", 1));
    side.connectAllExcept(down);
    side.handOff();
    BLOCKED_HINT.expect(
        "key " + key + " on node " + node,
        new Versioned("red", 1, "P"),
        side.storedValue(node, key));
  }

  /**
   * Lets two coordinators increment the same counter concurrently. One increment is lost even if
   * the learner's code is correct, which shows that quorums do not prevent lost updates.
   */
  private static void lostUpdate(Attempt attempt) {
    List<CoordinatorHarness> harnesses = harnesses(attempt, attempt.story());
    CoordinatorHarness p = harnesses.getFirst();
    CoordinatorHarness q = harnesses.getLast();
    p.put("x", "0", 1);
    p.connectAllExcept("c");
    q.connectAllExcept("a");
    int first = Integer.parseInt(p.get("x", true).orElseThrow().value());
    int second = Integer.parseInt(q.get("x", true).orElseThrow().value());
    int confirmed = p.put("x", String.valueOf(first + 1), 2) ? 1 : 0;
    confirmed += q.put("x", String.valueOf(second + 1), 3) ? 1 : 0;
    p.connectAllExcept();
    String counter = p.get("x", true).orElseThrow().value();
    attempt.note("%d increments were acknowledged, but the counter is %s", confirmed, counter);
  }

  private static void seeds(Attempt attempt) {
    Seeds.run(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        random ->
            IntStream.range(0, 40)
                .mapToObj(time ->
                    new Action(
                        Kind.values()[
                            random.nextInt(Kind.values().length + 2) % Kind.values().length],
                        random.nextInt(2),
                        KEYS.get(random.nextInt(KEYS.size())),
                        NODES.get(random.nextInt(NODES.size())),
                        // The timestamps are not monotonic, to simulate clock skew.
                        100 * (time + random.nextInt(8)) + time))
                .toList(),
        (_, plan, story) -> play(harnesses(attempt, story), plan, story));
  }

  private static void play(List<CoordinatorHarness> harnesses, List<Action> plan, Story story) {
    Map<String, Versioned> confirmed = new TreeMap<>();
    for (Action action : plan) {
      CoordinatorHarness side = harnesses.get(action.side());
      switch (action.kind()) {
        case PUT -> {
          if (side.put(action.key(), "v", action.timestamp())) {
            var value = new Versioned("v", action.timestamp(), side.name);
            confirmed.merge(action.key(), value, (x, y) -> x.isNewerThan(y) ? x : y);
          }
        }
        case GET -> side.get(action.key(), true);
        case HAND_OFF -> side.handOff();
        case CUT -> {
          side.unreachable.add(action.node());
          story.add("%s can't reach %s", side.name, action.node());
        }
        case LOSE_CONFIRMATIONS -> {
          side.losingAcks.add(action.node());
          story.add("acknowledgments from %s to %s are lost", action.node(), side.name);
        }
        case HEAL -> side.connectAllExcept();
      }
    }
    for (CoordinatorHarness side : harnesses) {
      side.connectAllExcept();
      side.handOff();
    }
    confirmed.forEach((key, value) -> {
      for (String node : harnesses.getFirst().of(key)) {
        Versioned storedValue = harnesses.getFirst().storedValue(node, key);
        HINTS.require(
            !value.isNewerThan(storedValue),
            "key %s on node %s after handOff: expected %s or a newer value, got %s",
            key,
            node,
            value,
            storedValue);
      }
    });
  }
}
