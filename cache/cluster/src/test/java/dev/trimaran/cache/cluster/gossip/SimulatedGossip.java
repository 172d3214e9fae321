package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.cluster.gossip.Gossip.Health;
import dev.trimaran.cache.cluster.table.ClusterBug;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Simulates members with the run IDs 0, 1, 2 and so on, in virtual time, on a faulty network. */
final class SimulatedGossip {

  static final int TICK_MS = 20;

  private record Packet(long dueMs, long number, int from, int to, byte[] bytes) {}

  private final SeededRandomness random;
  private final Set<ClusterBug> bugs;
  private final List<Gossip> members = new ArrayList<>();
  private final Set<Integer> table = new TreeSet<>();
  private final PriorityQueue<Packet> packets =
      new PriorityQueue<>(
          Comparator.comparingLong(Packet::dueMs).thenComparingLong(Packet::number));
  private long packetCount;

  /** Members that neither tick nor receive. Packets to them are lost. */
  final Set<Integer> stopped = new TreeSet<>();

  BiPredicate<Integer, Integer> isCut = (_, _) -> false;
  double loss;
  double duplication;
  int longestDelayMs = 2;
  long nowMs;

  SimulatedGossip(int count, long seed) {
    this(count, seed, Set.of());
  }

  SimulatedGossip(int count, long seed, Set<ClusterBug> bugs) {
    random = new SeededRandomness(seed);
    this.bugs = bugs;
    join(count);
  }

  void join(int count) {
    for (int i = 0; i < count; i++) {
      int run = members.size();
      Gossip.Sender sender = (to, bytes) -> send(run, to, bytes);
      members.add(new Gossip(run, GossipTimes.LAN, random.split(), sender, bugs));
      table.add(run);
    }
    running().forEach(run -> member(run).members(table, nowMs));
  }

  /** Stops a member and removes it from the table. */
  void remove(int run) {
    stopped.add(run);
    table.remove(run);
    join(0);
  }

  /** Resumes all stopped members that are still in the table. */
  void resume() {
    stopped.removeAll(table);
    join(0);
  }

  Gossip member(int run) {
    return members.get(run);
  }

  IntStream running() {
    return IntStream.range(0, members.size()).filter(run -> !stopped.contains(run));
  }

  /** Returns how many running members see the given member in the given health. */
  long seeing(int run, Health health) {
    return running().filter(other -> member(other).health(run) == health).count();
  }

  boolean allSee(int run, Health health) {
    return running().allMatch(other -> member(other).health(run) == health);
  }

  boolean allRunningAreAlive() {
    return running().allMatch(run -> allSee(run, Health.ALIVE));
  }

  private void send(int from, int to, byte[] bytes) {
    for (int copies = random.nextDouble() < duplication ? 2 : 1; copies > 0; copies--) {
      if (random.nextDouble() >= loss && !isCut.test(from, to)) {
        long dueMs = nowMs + 1 + random.nextInt(longestDelayMs);
        packets.add(new Packet(dueMs, packetCount++, from, to, bytes));
      }
    }
  }

  /** Delivers the packets of the next 20 ms, and then ticks all running members. */
  void step() {
    long endMs = nowMs + TICK_MS;
    while (!packets.isEmpty() && packets.element().dueMs() <= endMs) {
      Packet packet = packets.remove();
      nowMs = packet.dueMs();
      if (!stopped.contains(packet.to())) {
        deliver(packet.from(), packet.to(), packet.bytes());
      }
    }
    nowMs = endMs;
    running().forEach(run -> member(run).tick(nowMs));
  }

  void deliver(int from, int to, byte[] bytes) {
    try {
      member(to).received(from, bytes, nowMs);
    } catch (DecodeException e) {
      throw new AssertionError("a member cannot read what another has sent", e);
    }
  }

  void run(long ms) {
    for (long endMs = nowMs + ms; nowMs < endMs; ) {
      step();
    }
  }

  /** Runs until the condition holds, and returns how long that took. */
  long runUntil(String what, long limitMs, BooleanSupplier holds) {
    long startedMs = nowMs;
    while (!holds.getAsBoolean()) {
      if (nowMs - startedMs >= limitMs) {
        throw new AssertionError("not within " + limitMs + " ms of virtual time: " + what);
      }
      step();
    }
    return nowMs - startedMs;
  }
}
