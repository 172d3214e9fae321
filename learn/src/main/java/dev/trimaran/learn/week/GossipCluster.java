package dev.trimaran.learn.week;

import static dev.trimaran.learn.week.GossipRules.FOREIGN_INCARNATION;
import static dev.trimaran.learn.week.GossipRules.LOAD;
import static dev.trimaran.learn.week.GossipRules.NEVER_BACK;
import static dev.trimaran.learn.week.GossipRules.NEVER_DEAD;
import static dev.trimaran.learn.week.GossipRules.NOT_REFUTED;
import static dev.trimaran.learn.week.GossipRules.NO_FALSE_DEATH;
import static dev.trimaran.learn.week.GossipRules.OLDER_ADOPTED;
import static dev.trimaran.learn.week.GossipRules.TARGET_AS_RELAY;
import static dev.trimaran.learn.week.GossipRules.UNNOTICED;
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
import org.jspecify.annotations.Nullable;

/**
 * A simulated gossip cluster with the members m1, m2 and so on. It advances one protocol period at
 * a time, and checks the invariants after every call to the learner's code.
 */
final class GossipCluster {

  static final int SUSPICION_PERIODS = 12;

  private static final int MAX_MESSAGES_PER_MEMBER = 200;

  record Sent(int from, int to, Probe probe) {}

  /** A belief of a live member that differs from the true health of another member. */
  record WrongBelief(String holder, Rumour belief, Health truth) {

    /** Returns the likely mistake if this belief is never corrected. */
    Rule mistake() {
      if (truth == Health.ALIVE) {
        return NEVER_BACK;
      }
      return belief.health() == Health.SUSPECT ? NEVER_DEAD : UNNOTICED;
    }

    void fail(Rule rule, String situation) {
      rule.expect(
          holder + "'s belief about " + belief.member() + " " + situation, truth, belief.health());
    }
  }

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

  /** The last ping request whose receiver was also its target. */
  private @Nullable Sent requestToTarget;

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
      if (to.equals(probe.target())) {
        if (probe.kind() == Probe.Kind.PING_REQUEST) {
          requestToTarget = new Sent(self, names.indexOf(to), probe);
        } else if (requestToTarget != null && to.equals(self()) && !to.equals(probe.prober())) {
          narrate(to + " sends " + LoneMember.describe(probe) + " to itself");
          throw new Violation(
              TARGET_AS_RELAY,
              probe.prober() + "'s relay for " + to + ": expected another member, got " + to);
        }
      }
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

  /** Returns the first wrong belief of a live member, or empty if all live members are right. */
  Optional<WrongBelief> firstWrongBelief() {
    for (int i = 0; i < size(); i++) {
      for (int j = 0; j < size() && !isCrashed(i); j++) {
        Health truth = isCrashed(j) ? Health.DEAD : Health.ALIVE;
        if (beliefs[i][j].health() != truth) {
          return Optional.of(new WrongBelief(names.get(i), beliefs[i][j], truth));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Delivers the last ping request that was addressed to its own target, if there was one. Such a
   * request is harmless only if the target does not try to relay it.
   */
  void deliverRequestToTarget() {
    Sent request = requestToTarget;
    if (request != null) {
      Probe probe = request.probe();
      String from = names.get(request.from());
      narrate(probe.target() + " gets a delayed " + LoneMember.describe(probe) + " from " + from);
      members.get(request.to()).onMessage(from, probe);
    }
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
      beliefs[member][other] = requireNonNull(now, "about() returned null");
      OLDER_ADOPTED.require(
          now.incarnation() > before.incarnation()
              || (now.incarnation() == before.incarnation()
                  && now.health().compareTo(before.health()) > 0),
          "%s's belief: expected %s or a newer rumour, got %s",
          name,
          before,
          now);
      NOT_REFUTED.require(
          other != member || now.health() == Health.ALIVE,
          "%s's belief about itself: expected ALIVE, got %s",
          name,
          now);
      long highest = beliefs[other][other].incarnation();
      FOREIGN_INCARNATION.require(
          now.incarnation() <= highest,
          "%s's belief: expected an incarnation of at most %d, got %s",
          name,
          highest,
          now);
      NO_FALSE_DEATH.require(
          now.health() != Health.DEAD || isCrashed(other) || allowsFalseDeaths,
          "%s's belief about a live member: expected ALIVE or SUSPECT, got %s",
          name,
          now);
    }
  }
}
