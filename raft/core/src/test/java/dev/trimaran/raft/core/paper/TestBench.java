package dev.trimaran.raft.core.paper;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** One Raft core as node 1. The test acts as its disk and as its peers 2 to n. */
final class TestBench {

  static final RaftLimits LIMITS = new RaftLimits(10, 2, 1000, 100, 8, 10_000, 1000, 64);

  private final RaftCore core;
  private final List<Effect> effects = new ArrayList<>();
  private long persisted;

  private TestBench(int size, long seed, Restored restored) {
    var ids = new TreeSet<NodeId>();
    for (int i = 1; i <= size; i++) {
      ids.add(new NodeId(i));
    }
    var randomness = new SeededRandomness(seed);
    core = new RaftCore(new NodeId(1), Configuration.of(ids), LIMITS, restored, randomness);
  }

  static TestBench of(int size) {
    return new TestBench(size, 1, Restored.NOTHING);
  }

  static TestBench seeded(long seed) {
    return new TestBench(3, seed, Restored.NOTHING);
  }

  /** Returns one of three nodes. Its log has the given terms, and the last is its current term. */
  static TestBench withLog(long... terms) {
    return new TestBench(3, 1, stored(terms));
  }

  static TestBench ofFiveWithLog(long... terms) {
    return new TestBench(5, 1, stored(terms));
  }

  static TestBench restored(HardState hardState) {
    return new TestBench(3, 1, new Restored(hardState, null, List.of()));
  }

  private static Restored stored(long... terms) {
    var entries = new ArrayList<Entry>();
    for (long term : terms) {
      entries.add(entry(entries.size() + 1, term));
    }
    return new Restored(new HardState(terms[terms.length - 1], null), null, entries);
  }

  /** Returns the first leader of {@code size} nodes. Its no-op entry is not yet committed. */
  static TestBench leader(int size) {
    TestBench bench = of(size);
    bench.elect();
    return bench;
  }

  void elect() {
    stand();
    int majority = core.view().configuration().voters().size() / 2 + 1;
    for (int voter = 2; voter <= majority; voter++) {
      receive(voter, new Message.VoteResponse(view().term(), false, true));
    }
  }

  /** Makes the node a candidate whose vote is durable. */
  void stand() {
    for (int i = 0; i < 20 && view().role() == Role.FOLLOWER; i++) {
      tick();
    }
    int voters = view().configuration().voters().size();
    for (int voter = 2; voter <= voters && view().role() == Role.PRE_CANDIDATE; voter++) {
      receive(voter, new Message.VoteResponse(view().term() + 1, true, true));
    }
    persist();
  }

  static Entry entry(long index, long term) {
    return new Entry(index, term, EntryKind.COMMAND, new byte[] {(byte) index, (byte) term});
  }

  View view() {
    return core.view();
  }

  List<Effect> step(Input input) {
    List<Effect> now = core.step(input);
    effects.addAll(now);
    return now;
  }

  List<Effect> receive(long from, Message message) {
    return step(new Input.Received(new NodeId(from), message));
  }

  List<Effect> tick() {
    return step(new Input.Tick());
  }

  void ticks(int count) {
    for (int i = 0; i < count; i++) {
      tick();
    }
  }

  List<Effect> propose(int... data) {
    var proposals = new ArrayList<Proposal>();
    for (int one : data) {
      proposals.add(new Proposal(one, new byte[] {(byte) one}));
    }
    return step(new Input.Proposed(proposals));
  }

  /** Makes all writes durable, and returns the resulting effects. */
  List<Effect> persist() {
    long last = persisted;
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist persist) {
        last = Math.max(last, persist.sequence());
      }
    }
    if (last == persisted) {
      return List.of();
    }
    persisted = last;
    return step(new Input.Persisted(last));
  }

  /** Acknowledges the log up to {@code index}. */
  List<Effect> acknowledge(long from, long index) {
    return receive(from, new Message.AppendResponse(view().term(), true, index, 0, 0, 0));
  }

  List<Effect> append(long term, long prev, long prevTerm, long commit, Entry... entries) {
    var request = new Message.AppendRequest(term, prev, prevTerm, List.of(entries), commit, 0);
    return receive(2, request);
  }

  /** Returns all effects of the given type so far. */
  <E extends Effect> List<E> all(Class<E> kind) {
    return of(effects, kind);
  }

  static <E extends Effect> List<E> of(List<Effect> effects, Class<E> kind) {
    return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Returns the messages of the given type that the effects send. */
  static <M extends Message> List<M> sent(List<Effect> effects, Class<M> kind) {
    return of(effects, Effect.Send.class).stream()
        .map(Effect.Send::message)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }
}
