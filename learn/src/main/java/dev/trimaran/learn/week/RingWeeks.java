package dev.trimaran.learn.week;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.ring.Member;
import dev.trimaran.learn.ring.Positions;
import dev.trimaran.learn.ring.Ring;
import dev.trimaran.learn.ring.Transfer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Weeks 5 and 6: consistent hashing. */
final class RingWeeks {

  private static final String PARTITIONING = "Dynamo paper, section 4.2 and figure 2.";

  private static final Rule CLOCKWISE =
      new Rule(
          "Clockwise",
          "A key belongs to the first virtual node at or after its position, wrapping around at the"
              + " end of the ring.",
          "Draw the positions on a circle. Which virtual node do you reach first when you walk"
              + " clockwise from the key?",
          "In owner(), you can use a TreeMap to find the next position. What if there is no larger"
              + " position? What if a virtual node has exactly the key's position?",
          PARTITIONING);

  private static final Rule SAME_VIEW =
      new Rule(
          "Same Members, Same Ring",
          "Rings with the same members assign keys identically, regardless of the order in which"
              + " members joined and left.",
          "Two virtual nodes can have the same position. What happens to the virtual node that was"
              + " added first?",
          "In add() and remove(), can one member overwrite or delete another member's virtual node"
              + " at the same position?",
          "The Javadoc of Ring has the rule for equal positions.");

  private static final Rule MINIMAL_MOVES =
      new Rule(
          "Minimal Moves",
          "When a member joins, keys move only to that member. When a member leaves, only that"
              + " member's keys move.",
          "Does the owner of a key depend on how many members there are?",
          "remove() must delete all virtual nodes of the member, and no virtual nodes of other"
              + " members.",
          PARTITIONING);

  private static final Rule BALANCE =
      new Rule(
          "Balance",
          "With 256 virtual nodes per unit of weight, every member is within 25% of its fair share"
              + " of the keys.",
          "How many positions does each member have on your ring?",
          "In add(), create one virtual node for each number from 0 to virtualNodes() - 1. Each"
              + " number gives a different position.",
          PARTITIONING);

  private static final Rule REPLICAS =
      new Rule(
          "Preference List",
          "A key's replicas are distinct members in clockwise order, in different zones where"
              + " possible.",
          "What do you do if the next virtual node belongs to a member or a zone that you have"
              + " already selected?",
          "The Javadoc of replicas() describes two passes around the ring. When does each pass"
              + " end?",
          "Dynamo paper, sections 4.3 and 4.6.");

  private static final Rule COPIES =
      new Rule(
          "Copies Follow the Ring",
          "Each new replica receives the key exactly once, from a member that has the key and is"
              + " still in the ring.",
          "Which of the new replicas do not have the key yet? Which of the previous replicas can"
              + " still send the key?",
          "In transfers(), compare the old and new lists of replicas. Remember that the first"
              + " member in the old list may be the member that left.",
          "Dynamo paper, section 4.9.");

  private static final int KEY_COUNT = 40;
  private static final int REPLICA_COUNT = 3;

  /**
   * Fixed positions for the examples. Each key is its own position, written as a decimal number. A
   * member's name lists the member's positions, as in {@code a=10,70}.
   */
  private static final Positions FIXED_POSITIONS =
      new Positions() {
        @Override
        public long ofKey(String key) {
          return Long.parseLong(key);
        }

        @Override
        public long ofVirtualNode(String member, int number) {
          return Long.parseLong(member.substring(2).split(",", -1)[number]);
        }
      };

  /** Hashed positions, truncated to {@code bits} bits. With few bits, positions collide. */
  private record HashedPositions(long seed, int bits) implements Positions {
    @Override
    public long ofKey(String key) {
      return SeededRandomness.mix(SeededRandomness.mix(seed) + key.hashCode()) >> (64 - bits);
    }

    @Override
    public long ofVirtualNode(String member, int number) {
      long name = SeededRandomness.mix(~seed + member.hashCode());
      return SeededRandomness.mix(name + number) >> (64 - bits);
    }
  }

  private RingWeeks() {}

  static Week fifth() {
    return new Week(
        5,
        "Consistent hashing",
        "MyRing",
        3,
        List.of(
            Step.example("clockwise", "finds the next node", RingWeeks::clockwise),
            Step.example("wrap", "wraps around at the end of the ring", RingWeeks::wrap),
            Step.example("virtual", "adds and removes virtual nodes", RingWeeks::virtual),
            Step.example("collision", "handles equal positions", RingWeeks::collision),
            Step.story("balance", "distributes keys by weight", RingWeeks::balance),
            Step.seeds(
                "churn", "moves few keys when members change", attempt -> churn(attempt, false))));
  }

  static Week sixth() {
    return new Week(
        6,
        "Replicas, and adding nodes",
        "MyRing",
        3,
        List.of(
            Step.example("replicas", "selects distinct members", RingWeeks::replicas),
            Step.example("zones", "selects distinct zones", RingWeeks::zones),
            Step.example("transfers", "plans the data transfers", RingWeeks::transfers),
            Step.story("add-node", "copies only a new node's share", RingWeeks::addNode),
            Step.seeds(
                "keep-copies", "maintains three replicas", attempt -> churn(attempt, true))));
  }

  private static Ring ring(Attempt attempt, Positions positions) {
    return attempt.factory(Ring.class, Positions.class).apply(positions);
  }

  /**
   * Builds a ring from member descriptions such as {@code a=10,70}. A description may end with a
   * space and a zone name, as in {@code a=10 east}.
   */
  private static Ring ringOf(Attempt attempt, String... members) {
    attempt.story().clear();
    Ring ring = ring(attempt, FIXED_POSITIONS);
    for (String member : members) {
      String[] words = member.split(" ", -1);
      var added = new Member(words[0], words[words.length - 1], words[0].split(",", -1).length);
      attempt
          .story()
          .add("add %s (the name lists its positions)", member.replace(" ", " in zone "));
      ring.add(added);
    }
    return ring;
  }

  private static void expectOwner(Rule rule, Ring ring, long key, String member) {
    rule.expect("the owner of position " + key, member, ring.owner(String.valueOf(key)));
  }

  private static void clockwise(Attempt attempt) {
    Ring ring = ringOf(attempt, "b=50", "a=10", "c=90");
    expectOwner(CLOCKWISE, ring, 5, "a=10");
    expectOwner(CLOCKWISE, ring, 11, "b=50");
    expectOwner(CLOCKWISE, ring, 50, "b=50");
    expectOwner(CLOCKWISE, ring, 89, "c=90");
  }

  private static void wrap(Attempt attempt) {
    Ring ring = ringOf(attempt, "b=50", "a=-10");
    expectOwner(CLOCKWISE, ring, 51, "a=-10");
    expectOwner(CLOCKWISE, ring, Long.MAX_VALUE, "a=-10");
    expectOwner(CLOCKWISE, ring, Long.MIN_VALUE, "a=-10");
    expectOwner(CLOCKWISE, ring, -9, "b=50");
  }

  private static void virtual(Attempt attempt) {
    Ring ring = ringOf(attempt, "a=10,60", "b=30", "c=80");
    expectOwner(CLOCKWISE, ring, 40, "a=10,60");
    attempt.story().add("remove a=10,60");
    ring.remove("a=10,60");
    expectOwner(MINIMAL_MOVES, ring, 5, "b=30");
    expectOwner(MINIMAL_MOVES, ring, 40, "c=80");
  }

  private static void collision(Attempt attempt) {
    expectOwner(SAME_VIEW, ringOf(attempt, "a=10", "b=10", "c=50"), 5, "a=10");
    Ring ring = ringOf(attempt, "b=10", "a=10", "c=50");
    expectOwner(SAME_VIEW, ring, 5, "a=10");
    attempt.story().add("remove a=10");
    ring.remove("a=10");
    expectOwner(SAME_VIEW, ring, 5, "b=10");
  }

  private static void balance(Attempt attempt) {
    Ring ring = ring(attempt, new HashedPositions(1, 64));
    int members = 9;
    for (int i = 0; i < members; i++) {
      ring.add(new Member("n" + i, "z", i == 0 ? 512 : 256));
    }
    Map<String, Integer> keys = new HashMap<>();
    int share = 2000;
    for (int key = 0; key < (members + 1) * share; key++) {
      keys.merge(ring.owner("key" + key), 1, Integer::sum);
    }
    double fullest = 0;
    for (int i = 0; i < members; i++) {
      double load = keys.getOrDefault("n" + i, 0) / (i == 0 ? 2.0 * share : share);
      BALANCE.require(Math.abs(load - 1) <= 0.25, "n%d has %.2f times its fair share", i, load);
      fullest = Math.max(fullest, load);
    }
    attempt.note("the fullest node has %.2f times its fair share", fullest);
  }

  private static void expectReplicas(Ring ring, long key, int count, String... members) {
    REPLICAS.expect(
        count + " replicas of position " + key,
        List.of(members),
        ring.replicas(String.valueOf(key), count));
  }

  private static void replicas(Attempt attempt) {
    Ring ring = ringOf(attempt, "a=10,20", "b=30", "c=40", "d=50");
    expectReplicas(ring, 25, 3, "b=30", "c=40", "d=50");
    expectReplicas(ring, 45, 3, "d=50", "a=10,20", "b=30");
    expectReplicas(ringOf(attempt, "a=10,20", "b=30"), 25, 3, "b=30", "a=10,20");
  }

  private static void zones(Attempt attempt) {
    Ring ring = ringOf(attempt, "a=10 east", "b=20 east", "c=30 west", "d=40 west");
    expectReplicas(ring, 5, 2, "a=10", "c=30");
    expectReplicas(ring, 5, 3, "a=10", "c=30", "b=20");
    expectReplicas(ring, 15, 3, "b=20", "c=30", "d=40");
  }

  private static void transfers(Attempt attempt) {
    Ring ring = ringOf(attempt, "a=10", "b=20", "d=40");
    List<String> holders = List.of("a=10", "b=20");
    COPIES.expect("transfers when nothing has changed", List.of(), ring.transfers("5", 2, holders));
    attempt.story().add("a=10 and b=20 hold position 5; remove a=10");
    ring.remove("a=10");
    COPIES.expect(
        "transfers", List.of(new Transfer("b=20", "d=40")), ring.transfers("5", 2, holders));
  }

  private static void addNode(Attempt attempt) {
    Ring ring = ring(attempt, new HashedPositions(1, 64));
    Set<String> members = new HashSet<>();
    for (int i = 0; i < 9; i++) {
      ring.add(new Member("n" + i, "z" + i, 64));
      members.add("n" + i);
    }
    int keys = 2000;
    List<List<String>> before =
        IntStream.range(0, keys)
            .mapToObj(key -> List.copyOf(ring.replicas("key" + key, REPLICA_COUNT)))
            .toList();
    ring.add(new Member("n9", "z9", 64));
    attempt.story().add("n9 joins a ring of nine members");
    int copied = 0;
    for (int key = 0; key < keys; key++) {
      copied += checkTransfers(ring, "key" + key, before.get(key), members);
    }
    double part = 100.0 * copied / (keys * REPLICA_COUNT);
    MINIMAL_MOVES.require(
        part > 5 && part < 15,
        "the tenth node receives %.0f%% of all replicas instead of about 10%%",
        part);
    attempt.note("the tenth node receives %.1f%% of all replicas", part);
  }

  /**
   * Checks the data transfers that the ring plans for a key, and returns the number of transfers.
   */
  private static int checkTransfers(
      Ring ring, String key, List<String> holders, Set<String> members) {
    List<String> missing = new ArrayList<>(ring.replicas(key, REPLICA_COUNT));
    missing.removeAll(holders);
    List<Transfer> transfers = ring.transfers(key, REPLICA_COUNT, holders);
    for (Transfer transfer : transfers) {
      COPIES.require(
          holders.contains(transfer.from()) && members.contains(transfer.from()),
          "%s can't send %s: the sender must still be in the ring and be one of %s",
          transfer.from(),
          key,
          holders);
      COPIES.require(
          missing.remove(transfer.to()), "%s does not need to receive %s", transfer.to(), key);
    }
    COPIES.require(missing.isEmpty(), "the new replicas %s never receive %s", missing, key);
    return transfers.size();
  }

  /**
   * Runs random membership changes. Each action names a member. That member leaves if it is in the
   * ring, and joins otherwise.
   */
  private static void churn(Attempt attempt, boolean replicated) {
    Function<Positions, Ring> factory = attempt.factory(Ring.class, Positions.class);
    Seeds.run(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        random ->
            Stream.generate(() ->
                    new Member(
                        "n" + random.nextInt(6), "z" + random.nextInt(3), 1 + random.nextInt(4)))
                .limit(10)
                .toList(),
        (seed, plan, story) -> {
          var positions = new HashedPositions(seed, seed % 2 == 0 ? 64 : 5);
          Ring ring = factory.apply(positions);
          Map<String, Member> members = new TreeMap<>();
          Map<String, List<String>> holders = new HashMap<>();
          for (Member member : plan) {
            if (!members.containsKey(member.name())) {
              story.add("add %s at %s", member, positionsOf(positions, member).boxed().toList());
              members.put(member.name(), member);
              ring.add(member);
            } else if (members.size() > 1) {
              story.add("remove %s", member.name());
              members.remove(member.name());
              ring.remove(member.name());
            }
            for (int i = 0; i < KEY_COUNT / (replicated ? 4 : 2); i++) {
              String key = "key" + i;
              List<String> expected = nearest(positions, members.values(), key);
              if (!replicated) {
                checkOwner(ring, positions, key, expected.getFirst());
                continue;
              }
              REPLICAS.expect(
                  "the replicas of " + key, expected, ring.replicas(key, REPLICA_COUNT));
              checkTransfers(ring, key, holders.getOrDefault(key, expected), members.keySet());
              holders.put(key, expected);
            }
          }
        });
  }

  private static void checkOwner(Ring ring, Positions positions, String key, String expected) {
    String owner = ring.owner(key);
    SAME_VIEW.require(
        expected.equals(owner),
        "%s at %d belongs to %s, but your ring returns %s",
        key,
        positions.ofKey(key),
        expected,
        owner);
  }

  private static LongStream positionsOf(Positions positions, Member member) {
    return IntStream.range(0, member.virtualNodes())
        .mapToLong(number -> positions.ofVirtualNode(member.name(), number));
  }

  /**
   * Computes the expected replicas by brute force. The members are sorted by their clockwise
   * distance from the key.
   */
  private static List<String> nearest(Positions positions, Collection<Member> members, String key) {
    record MemberDistance(Member member, long distance) {}
    // The clockwise distance is the unsigned difference between two positions. Offsetting the key's
    // position by Long.MIN_VALUE lets a signed comparison sort these distances correctly.
    long from = positions.ofKey(key) + Long.MIN_VALUE;
    List<MemberDistance> sorted = new ArrayList<>();
    for (Member member : members) {
      long distance = Long.MAX_VALUE;
      for (int number = 0; number < member.virtualNodes(); number++) {
        distance = Math.min(distance, positions.ofVirtualNode(member.name(), number) - from);
      }
      sorted.add(new MemberDistance(member, distance));
    }
    sorted.sort(Comparator.comparingLong(MemberDistance::distance));
    Set<String> zones = new HashSet<>();
    List<String> names = new ArrayList<>();
    for (MemberDistance near : sorted) {
      boolean first = zones.add(near.member().zone());
      names.add(first ? zones.size() - 1 : names.size(), near.member().name());
    }
    return List.copyOf(names.subList(0, Math.min(REPLICA_COUNT, names.size())));
  }
}
