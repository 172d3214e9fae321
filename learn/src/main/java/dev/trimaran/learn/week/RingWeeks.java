package dev.trimaran.learn.week;

import static dev.trimaran.learn.week.RingRules.ALL_POSITIONS;
import static dev.trimaran.learn.week.RingRules.AT_KEY;
import static dev.trimaran.learn.week.RingRules.BAD_SENDER;
import static dev.trimaran.learn.week.RingRules.BALANCE;
import static dev.trimaran.learn.week.RingRules.CLOCKWISE;
import static dev.trimaran.learn.week.RingRules.KEY_AS_NAME;
import static dev.trimaran.learn.week.RingRules.MINIMAL_MOVES;
import static dev.trimaran.learn.week.RingRules.NEEDLESS;
import static dev.trimaran.learn.week.RingRules.NOT_REMOVED;
import static dev.trimaran.learn.week.RingRules.NOT_SENT;
import static dev.trimaran.learn.week.RingRules.REMOVED_OTHER;
import static dev.trimaran.learn.week.RingRules.REPEATED;
import static dev.trimaran.learn.week.RingRules.REPLICAS;
import static dev.trimaran.learn.week.RingRules.RESHUFFLED;
import static dev.trimaran.learn.week.RingRules.SAME_VIEW;
import static dev.trimaran.learn.week.RingRules.SAME_ZONE;
import static dev.trimaran.learn.week.RingRules.SIGNED;
import static dev.trimaran.learn.week.RingRules.STILL_THERE;
import static dev.trimaran.learn.week.RingRules.TIE;
import static dev.trimaran.learn.week.RingRules.TIE_REMOVED;
import static dev.trimaran.learn.week.RingRules.TOO_FEW;
import static dev.trimaran.learn.week.RingRules.TOO_MANY;
import static dev.trimaran.learn.week.RingRules.WRAPS;
import static dev.trimaran.learn.week.RingRules.WRONG_ORDER;
import static dev.trimaran.learn.week.RingRules.WRONG_START;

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
import java.util.Arrays;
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

  private static final int KEY_COUNT = 40;
  private static final int REPLICA_COUNT = 3;
  private static final long QUINTILLION = 1_000_000_000_000_000_000L;

  /**
   * Fixed positions for the examples. Each key is its own position, written as a decimal number
   * with the optional prefix "key". A member's name lists its positions, as in {@code a=10,70}.
   */
  private static final Positions FIXED_POSITIONS =
      new Positions() {
        @Override
        public long ofKey(String key) {
          return Long.parseLong(key.replace("key", ""));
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
            Step.story("join", "moves keys only to a new member", RingWeeks::join),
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
    expectOwner(CLOCKWISE, ring, 89, "c=90");
    expectOwner(AT_KEY, ring, 50, "b=50");
    // Digits sort before every member name, but this key sorts after them.
    KEY_AS_NAME.expect("the owner of \"key50\" at position 50", "b=50", ring.owner("key50"));
  }

  private static void wrap(Attempt attempt) {
    Ring ring = ringOf(attempt, "b=50", "a=-10");
    expectOwner(SIGNED, ring, -9, "b=50");
    expectOwner(WRAPS, ring, 51, "a=-10");
    expectOwner(SIGNED, ring, Long.MAX_VALUE, "a=-10");
    expectOwner(SIGNED, ring, Long.MIN_VALUE, "a=-10");
    // Differences of these positions overflow, which misplaces one in a tree and several in a list.
    long[] far = LongStream.of(-2, 5, -8, 8, 9, -5, -6, -3).map(i -> i * QUINTILLION).toArray();
    String[] members = new String[far.length];
    Arrays.setAll(members, i -> (char) ('a' + i) + "=" + far[i]);
    ring = ringOf(attempt, members);
    for (int i = 0; i < far.length; i++) {
      expectOwner(SIGNED, ring, far[i] - 1, members[i]);
    }
  }

  private static void virtual(Attempt attempt) {
    Ring ring = ringOf(attempt, "a=20", "b=40");
    remove(attempt, ring, "a=20");
    expectOwner("a=20".equals(ring.owner("5")) ? NOT_REMOVED : REMOVED_OTHER, ring, 5, "b=40");
    ring = ringOf(attempt, "a=10,60", "b=30", "c=80");
    expectOwner(ALL_POSITIONS, ring, 5, "a=10,60");
    expectOwner(ALL_POSITIONS, ring, 40, "a=10,60");
    remove(attempt, ring, "a=10,60");
    boolean stillOwns = "a=10,60".equals(ring.owner("5")) || "a=10,60".equals(ring.owner("40"));
    expectOwner(stillOwns ? STILL_THERE : REMOVED_OTHER, ring, 5, "b=30");
    expectOwner(stillOwns ? STILL_THERE : REMOVED_OTHER, ring, 40, "c=80");
    ring = ringOf(attempt, "a=10", "a=100", "b=200");
    remove(attempt, ring, "a=10");
    expectOwner(REMOVED_OTHER, ring, 50, "a=100");
  }

  private static void remove(Attempt attempt, Ring ring, String member) {
    attempt.story().add("remove %s", member);
    // Like a name that arrives in a message, this is not the object that add() has received.
    ring.remove(String.valueOf(member.toCharArray()));
  }

  private static void collision(Attempt attempt) {
    List<String> tied = List.of("a=10", "b=10");
    for (List<String> joins : List.of(tied, tied.reversed())) {
      for (List<String> leaves : List.of(tied, tied.reversed())) {
        Ring ring = ringOf(attempt, joins.getFirst(), joins.getLast(), "c=50");
        expectOwner(TIE, ring, 5, "a=10");
        remove(attempt, ring, leaves.getFirst());
        expectOwner(TIE_REMOVED, ring, 5, leaves.getLast());
      }
    }
  }

  private static void join(Attempt attempt) {
    Ring ring = ring(attempt, new HashedPositions(1, 64));
    IntStream.rangeClosed(1, 3).forEach(i -> ring.add(new Member("n" + i, "z", 256)));
    int keys = 1000;
    List<String> before = IntStream.range(0, keys).mapToObj(i -> ring.owner("key" + i)).toList();
    attempt.story().add("n1, n2 and n3 own %d keys, and n4 joins", keys);
    ring.add(new Member("n4", "z", 256));
    int moved = 0;
    int needless = 0;
    for (int i = 0; i < keys; i++) {
      String owner = ring.owner("key" + i);
      if (!owner.equals(before.get(i))) {
        moved++;
        if (!owner.equals("n4") && ++needless <= 3) {
          attempt.story().add("key%d moves from %s to %s", i, before.get(i), owner);
        }
      }
    }
    RESHUFFLED.expect(
        moved + " of " + keys + " keys moved; the number that did not move to n4", 0, needless);
    attempt.note("%d of %d keys moved to the fourth member", moved, keys);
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
    for (int i = 0; i < members; i++) {
      attempt
          .story()
          .add(
              "n%d has weight %d and owns %d keys",
              i, i == 0 ? 2 : 1, keys.getOrDefault("n" + i, 0));
    }
    double fullest = 0;
    for (int i = 0; i < members; i++) {
      double load = keys.getOrDefault("n" + i, 0) / (i == 0 ? 2.0 * share : share);

      BALANCE.require(
          Math.abs(load - 1) <= 0.25,
          "the keys of n%d: expected 0.75 to 1.25 times its fair share of %d, got %.2f times",
          i,
          i == 0 ? 2 * share : share,
          load);
      fullest = Math.max(fullest, load);
    }
    attempt.note("the fullest node has %.2f times its fair share", fullest);
  }

  private static void expectReplicas(Ring ring, long key, int count, String... members) {
    checkReplicas(
        count + " replicas of position " + key,
        List.of(members),
        ring.replicas(String.valueOf(key), count));
  }

  private static void checkReplicas(
      String description, List<String> expected, List<String> actual) {
    if (expected.equals(actual)) {
      return;
    }
    Rule rule;
    if (actual == null || actual.isEmpty()) {
      rule = REPLICAS;
    } else if (new HashSet<>(actual).size() < actual.size()) {
      rule = REPEATED;
    } else if (actual.size() != expected.size()) {
      rule = actual.size() < expected.size() ? TOO_FEW : TOO_MANY;
    } else {
      rule = expected.getFirst().equals(actual.getFirst()) ? WRONG_ORDER : WRONG_START;
    }
    rule.expect(description, expected, actual);
  }

  private static void replicas(Attempt attempt) {
    Ring ring = ringOf(attempt, "a=10,20", "b=30", "c=40", "d=50");
    expectReplicas(ring, 25, 3, "b=30", "c=40", "d=50");
    expectReplicas(ring, 5, 3, "a=10,20", "b=30", "c=40");
    expectReplicas(ring, 25, 1, "b=30");
    expectReplicas(ring, 25, 4, "b=30", "c=40", "d=50", "a=10,20");
    expectReplicas(ring, 45, 3, "d=50", "a=10,20", "b=30");
    expectReplicas(ringOf(attempt, "a=10,20", "b=30"), 25, 3, "b=30", "a=10,20");
  }

  private static void zones(Attempt attempt) {
    Ring ring = ringOf(attempt, "a=10 east", "b=20 east", "c=30 west", "d=40 west");
    List<String> pair = ring.replicas("5", 2);
    SAME_ZONE.require(
        !List.of("a=10", "b=20").equals(pair),
        "2 replicas of position 5: expected [a=10, c=30], got %s",
        pair);
    expectReplicas(ring, 5, 2, "a=10", "c=30");
    expectReplicas(ring, 5, 3, "a=10", "c=30", "b=20");
    expectReplicas(ring, 15, 3, "b=20", "c=30", "d=40");
  }

  private static void transfers(Attempt attempt) {
    Ring ring = ringOf(attempt, "a=10", "b=20", "d=40");
    List<String> holders = List.of("a=10", "b=20");
    attempt.story().add("a=10 and b=20 hold position 5");
    List<Transfer> transfers = List.copyOf(ring.transfers("5", 2, holders));
    NEEDLESS.expect("transfers when nothing has changed", List.of(), transfers);
    remove(attempt, ring, "a=10");
    checkTransfers(ring, "5", 2, holders, Set.of("b=20", "d=40"));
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
      copied += checkTransfers(ring, "key" + key, REPLICA_COUNT, before.get(key), members);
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
      Ring ring, String key, int count, List<String> holders, Set<String> members) {
    List<String> expected = new ArrayList<>(ring.replicas(key, count));
    expected.removeAll(holders);
    List<String> senders = holders.stream().filter(members::contains).toList();
    List<Transfer> transfers = ring.transfers(key, count, holders);
    List<String> receivers = transfers.stream().map(Transfer::to).toList();
    String detail = "the receivers of key %s, which %s held: expected %s, got %s";
    NOT_SENT.require(receivers.containsAll(expected), detail, key, holders, expected, receivers);
    NEEDLESS.require(
        receivers.size() == expected.size(), detail, key, holders, expected, receivers);
    for (Transfer transfer : transfers) {
      BAD_SENDER.require(
          senders.contains(transfer.from()),
          "the sender of key %s to %s: expected one of %s, got %s",
          key,
          transfer.to(),
          senders,
          transfer.from());
    }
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
                checkOwner(ring, positions, key, expected.getFirst(), members);
                continue;
              }
              checkReplicas(
                  "the replicas of " + key + " at " + positions.ofKey(key),
                  expected,
                  ring.replicas(key, REPLICA_COUNT));
              checkTransfers(
                  ring, key, REPLICA_COUNT, holders.getOrDefault(key, expected), members.keySet());
              holders.put(key, expected);
            }
          }
        });
  }

  private static void checkOwner(
      Ring ring,
      HashedPositions positions,
      String key,
      String expected,
      Map<String, Member> members) {
    String owner = ring.owner(key);
    if (expected.equals(owner)) {
      return;
    }
    Rule rule;
    if (owner != null && !members.containsKey(owner)) {
      rule = STILL_THERE;
    } else if (positions.bits() < Long.SIZE) {
      rule = SAME_VIEW;
    } else {
      rule = CLOCKWISE;
    }
    rule.expect("the owner of " + key + " at " + positions.ofKey(key), expected, owner);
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
