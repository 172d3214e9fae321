package dev.trimaran.learn.week;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.learn.gossip.Gossip;
import dev.trimaran.learn.gossip.GossipNode;
import dev.trimaran.learn.gossip.Probe;
import dev.trimaran.learn.gossip.Rumour;
import dev.trimaran.learn.gossip.Rumour.Health;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A simulated gossip cluster with the members m1, m2 and so on. It advances one protocol period at
 * a time, and checks the invariants after every call to the learner's code.
 */
final class GossipCluster {

  static final int SUSPICION_PERIODS = 12;

  static final Rule NEWER_WINS =
      new Rule(
          "Newer Rumour Wins",
          "The rumour with the higher incarnation wins. For equal incarnations, DEAD overrides"
              + " SUSPECT, and SUSPECT overrides ALIVE.",
          "An old ALIVE rumour may arrive after a newer SUSPECT rumour. How can you tell that the"
              + " ALIVE rumour is outdated?",
          "Write one method that chooses between two rumours, and use it for every update.",
          "SWIM paper, section 4.2, the order of preference.");

  static final Rule REFUTE =
      new Rule(
          "Refutation",
          "A member refutes a rumour of its own failure by increasing its incarnation. No member"
              + " may increase the incarnation of another member.",
          "This member has heard a rumour that it has failed. Which rumour could it send to"
              + " override that one?",
          "In onMessage(), handle a rumour about node.self() as a special case.",
          "SWIM paper, section 4.2, incarnation numbers.");

  static final Rule NO_FALSE_DEATH =
      new Rule(
          "No False Death",
          "A live member must not be declared dead because of a lost message or a short pause.",
          "How long was the member suspected? Did the member have time to learn of the suspicion"
              + " and refute it?",
          "In onPeriod(), wait for node.suspicionPeriods() periods before you declare a member"
              + " dead. Count from the start of the current suspicion, not an earlier one.",
          "SWIM paper, section 4.2.");

  static final Rule LOAD =
      new Rule(
          "Constant Load",
          "A member sends only a few messages per period, regardless of the size of the group.",
          "How many members must one member ping in each period? When does it need to ask other"
              + " members to relay a ping?",
          "onPeriod() should ping one member. onAckTimeout() should ask up to three members to"
              + " relay the ping, and only if no ack has arrived.",
          "SWIM paper, section 3.1.");

  private static final int MAX_MESSAGES_PER_MEMBER = 200;

  record Sent(int from, int to, Probe probe) {}

  private final List<String> names = new ArrayList<>();
  private final List<Gossip> members = new ArrayList<>();
  private final Rumour[][] beliefs;
  private final ArrayDeque<Sent> network = new ArrayDeque<>();
  private final List<Sent> late = new ArrayList<>();
  private final Randomness random;
  private final Story story;
  final boolean[][] cut;

  /** For each member, the period until which it is paused. */
  final int[] silentUntil;

  int lossPercent;
  boolean allowsFalseDeaths;
  int period;
  int messages;

  GossipCluster(Function<GossipNode, Gossip> factory, int size, long seed, Story story) {
    this.story = story;
    random = new SeededRandomness(seed);
    beliefs = new Rumour[size][size];
    cut = new boolean[size][size];
    silentUntil = new int[size];
    for (int i = 0; i < size; i++) {
      names.add("m" + (i + 1));
    }
    for (int i = 0; i < size; i++) {
      members.add(factory.apply(new Context(i, new SeededRandomness(seed * 1000 + i))));
      for (int j = 0; j < size; j++) {
        beliefs[i][j] = new Rumour(names.get(j), 0, Health.ALIVE);
      }
    }
  }

  private final class Context implements GossipNode {
    private final int self;
    private final Randomness dice;
    private final List<String> peers;

    Context(int self, Randomness dice) {
      this.self = self;
      this.dice = dice;
      peers = names.stream().filter(name -> !name.equals(names.get(self))).toList();
    }

    @Override
    public String self() {
      return names.get(self);
    }

    @Override
    public List<String> peers() {
      return peers;
    }

    @Override
    public int random(int bound) {
      return dice.nextInt(bound);
    }

    @Override
    public void send(String to, Probe probe) {
      Checks.argument(peers.contains(to), "cannot send to a member that is not in peers()");
      if (++messages > MAX_MESSAGES_PER_MEMBER * names.size() * (period + 1)) {
        throw new Violation(LOAD, messages + " messages in " + (period + 1) + " periods");
      }
      network.add(new Sent(self, names.indexOf(to), probe));
    }

    @Override
    public int suspicionPeriods() {
      return SUSPICION_PERIODS;
    }
  }

  int size() {
    return names.size();
  }

  Gossip member(int member) {
    return members.get(member);
  }

  /**
   * Removes and returns the undelivered messages. Tests that deliver messages by hand use this
   * method.
   */
  List<Sent> takeSent() {
    List<Sent> sent = List.copyOf(network);
    network.clear();
    return sent;
  }

  void narrate(String line) {
    story.add("period %3d  %s", period, line);
  }

  void crash(int member) {
    silentUntil[member] = Integer.MAX_VALUE;
    narrate(names.get(member) + " crashes");
  }

  boolean isCrashed(int member) {
    return silentUntil[member] == Integer.MAX_VALUE;
  }

  void pause(int member, int periods) {
    silentUntil[member] = Math.max(silentUntil[member], period + 1 + periods);
    narrate(names.get(member) + " is paused for " + periods + " periods");
  }

  /** Partitions the first {@code first} members from the others. Passing 0 heals the network. */
  void partition(int first) {
    for (int i = 0; i < size(); i++) {
      for (int j = 0; j < size(); j++) {
        cut[i][j] = (i < first) != (j < first);
      }
    }
    allowsFalseDeaths |= first > 0;
    narrate(
        first == 0
            ? "the network heals"
            : names.subList(0, first) + " are partitioned from the others");
  }

  void runPeriod() {
    period++;
    forEachRunning(Gossip::onPeriod);
    network.addAll(late);
    late.clear();
    deliver();
    forEachRunning(Gossip::onAckTimeout);
    deliver();
  }

  /**
   * Runs the simulation until the condition is true or {@code periods} have passed. Returns whether
   * the condition became true.
   */
  boolean runUntil(int periods, BooleanSupplier condition) {
    for (int i = 0; i < periods && !condition.getAsBoolean(); i++) {
      runPeriod();
    }
    return condition.getAsBoolean();
  }

  /**
   * Describes the first case in which a live member is wrong about another member's health. Returns
   * empty if all live members are right.
   */
  Optional<String> firstWrongBelief() {
    for (int i = 0; i < size(); i++) {
      for (int j = 0; j < size() && !isCrashed(i); j++) {
        if (beliefs[i][j].health() != (isCrashed(j) ? Health.DEAD : Health.ALIVE)) {
          return Optional.of(names.get(i) + " believes " + beliefs[i][j]);
        }
      }
    }
    return Optional.empty();
  }

  private void forEachRunning(Consumer<Gossip> call) {
    for (int i = 0; i < size(); i++) {
      if (period >= silentUntil[i]) {
        call.accept(members.get(i));
        checkBeliefs(i, -1);
      }
    }
  }

  private void deliver() {
    for (Sent sent = network.poll(); sent != null; sent = network.poll()) {
      int roll = random.nextInt(200);
      if (cut[sent.from()][sent.to()] || period < silentUntil[sent.to()] || roll < lossPercent) {
        continue;
      }
      if (roll < 2 * lossPercent) {
        late.add(sent);
      } else {
        members.get(sent.to()).onMessage(names.get(sent.from()), sent.probe());
        checkBeliefs(sent.to(), sent.from());
      }
    }
  }

  private void checkBeliefs(int member, int source) {
    for (int other = 0; other < size(); other++) {
      Rumour before = beliefs[member][other];
      Rumour now = members.get(member).about(names.get(other));
      if (before.equals(now)) {
        continue;
      }
      String name = names.get(member);
      if (story.isRecording()) {
        narrate(
            name
                + " believes "
                + now
                + (source < 0 ? "" : ", after a message from m" + (source + 1)));
      }
      beliefs[member][other] = requireNonNull(now, "about returned null");
      NEWER_WINS.require(
          now.incarnation() > before.incarnation()
              || (now.incarnation() == before.incarnation()
                  && now.health().compareTo(before.health()) > 0),
          "%s went from %s to %s",
          name,
          before,
          now);
      REFUTE.require(
          other == member
              ? now.health() == Health.ALIVE
              : now.incarnation() <= beliefs[other][other].incarnation(),
          "%s believes %s",
          name,
          now);
      NO_FALSE_DEATH.require(
          now.health() != Health.DEAD || isCrashed(other) || allowsFalseDeaths,
          "%s believes %s, but that member is alive",
          name,
          now);
    }
  }
}
