package dev.trimaran.learn.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster of nodes n1, n2, ... with their disks and links. Time is in milliseconds, and
 * a tick is 10 ms.
 */
public final class Cluster {

  private static final int TICK_MILLIS = 10;

  /**
   * The maximum number of messages per node and tick. A correct implementation sends one or two.
   */
  private static final int MAX_MESSAGES_PER_TICK = 100;

  private static final Input TICK = new Input.Tick();

  /**
   * The first rule violation in a run.
   *
   * @param line the number of the line in the run's {@link Story} that shows the violation,
   *     starting at 1
   */
  public record Finding(Violation violation, int line) {}

  private record Event(int at, int order, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return at != other.at ? Integer.compare(at, other.at) : Integer.compare(order, other.order);
    }
  }

  private final Setup setup;
  private final long seed;
  private final Story story;
  private final List<Machine> machines = new ArrayList<>();
  private final Configuration configuration;
  private final Links links;
  private final Invariants invariants;
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final List<Effect.Send> sent = new ArrayList<>();
  private final Recorder recorder;
  private @Nullable Violation firstViolation;
  private Story.@Nullable Line violationLine;
  private int now;
  private int order;
  private int messages;
  private int messagesAtTick;
  private long requests;
  private boolean reportsEarly;

  /** Creates a cluster whose nodes have not been started. */
  public Cluster(Setup setup, long seed, Story story) {
    this.setup = setup;
    this.seed = seed;
    this.story = story;
    Set<NodeId> voters = new TreeSet<>();
    for (ConsensusFactory factory : setup.nodes()) {
      machines.add(new Machine(machines.size() + 1, factory));
      voters.add(machines.getLast().id);
    }
    configuration = Configuration.of(voters);
    recorder = new Recorder(story, this::now);
    links = new Links(size(), this::dice, this::linksChanged);
    invariants = new Invariants(machines);
    after(TICK_MILLIS, this::tick);
  }

  private TimeKeyedRandomness dice(int owner) {
    return new TimeKeyedRandomness(seed, owner, () -> now);
  }

  public int size() {
    return machines.size();
  }

  public int now() {
    return now;
  }

  public Links links() {
    return links;
  }

  /** Returns the number of messages that the nodes have sent. */
  public int messages() {
    return messages;
  }

  public Optional<Finding> finding() {
    int line = violationLine == null ? 0 : story.numberOf(violationLine);
    return Optional.ofNullable(firstViolation).map(violation -> new Finding(violation, line));
  }

  /** Returns an entry whose command is derived from its index and term. */
  public static Entry entry(long index, long term) {
    return new Entry(index, term, EntryKind.COMMAND, (index + "@" + term).getBytes(UTF_8));
  }

  /** Initializes a node's disk before it starts. {@code terms} lists the term of each log entry. */
  public void initializeDisk(int node, HardState state, long... terms) {
    Machine machine = machine(node);
    machine.stored = state;
    for (long term : terms) {
      machine.disk.add(entry(machine.disk.size() + 1, term));
    }
    machine.log.addAll(machine.disk);
  }

  /**
   * Stops checking a rule that the course has not taught yet. Use this method only for a run in
   * which violating the rule is harmless.
   */
  public Cluster allow(Rule rule) {
    invariants.allow(rule);
    return this;
  }

  /**
   * Enables a deliberate bug in the simulated disks, which then report writes as durable before
   * they are synced.
   */
  public void reportWritesEarly() {
    reportsEarly = true;
  }

  /** Starts every node that is down. */
  public Cluster startAll() {
    machines.forEach(machine -> start(machine.number));
    return this;
  }

  /** Starts a node from its disk, unless it is already running. */
  public void start(int node) {
    Machine machine = machine(node);
    if (machine.isUp()) {
      return;
    }
    var restored = new Restored(machine.stored, null, List.copyOf(machine.disk));
    Consensus consensus =
        machine.factory.create(machine.id, configuration, setup.limits(), restored, dice(node));
    machine.consensus = consensus;
    recorder.health(machine, links);
    machine.consensus = recorder.traced(machine, consensus, restored);
    machine.view = consensus.view();
    invariants.checkStart(machine);
    if (machine.incarnation > 0 || machine.stored.term() > 0) {
      recorder.narrate(node, "n" + node + " starts  => " + Narration.state(machine));
    }
    reportViolation();
  }

  /** Simulates a power failure, in which unsynced writes are lost. */
  public void crash(int node) {
    if (machine(node).isUp()) {
      machine(node).crash();
      recorder.health(machine(node), links);
      recorder.narrate(node, "n" + node + " loses power");
    }
  }

  /** Sets how long each sync takes on a node. Initially, syncs take no time. */
  public void slowDisk(int node, int millis) {
    machine(node).syncMillis = millis;
    recorder.narrate(node, "the disk of n" + node + " takes " + millis + " ms per sync");
  }

  /** Pauses a node. While it is paused, the node receives no ticks, and messages to it are lost. */
  public void pause(int node, int millis) {
    machine(node).pausedUntil = now + millis;
    recorder.health(machine(node), links);
    recorder.narrate(node, "n" + node + " is paused for " + millis + " ms");
    after(
        millis,
        () -> {
          recorder.health(machine(node), links);
          recorder.narrate(node, "n" + node + " resumes");
        });
  }

  /** Makes a node's election timer expire now, unless the node is the leader. */
  public void timeOut(int node) {
    Machine machine = machine(node);
    if (machine.isUp() && !machine.isLeader()) {
      recorder.expireTimer(machine);
      processInput(
          machine, new Input.Received(machine.id, new Message.TimeoutNow(view(node).term())));
    }
  }

  public void propose(int node) {
    byte[] command = ("command " + ++requests).getBytes(UTF_8);
    processInput(machine(node), new Input.Proposed(List.of(new Proposal(requests, command))));
  }

  public void read(int node) {
    processInput(machine(node), new Input.ReadRequested(++requests));
  }

  /** Delivers a message immediately. */
  public void deliver(int from, int to, Message message) {
    // A new object for each message, so that comparing IDs with == does not work.
    processInput(machine(to), new Input.Received(new NodeId(from), message));
  }

  /**
   * Returns the messages sent since the last call. Messages are collected only if the setup uses
   * {@link Setup.ViolationPolicy#NONE}.
   */
  public List<Effect.Send> takeSent() {
    List<Effect.Send> taken = List.copyOf(sent);
    sent.clear();
    return taken;
  }

  public View view(int node) {
    return machine(node).view();
  }

  public HardState stored(int node) {
    return machine(node).stored;
  }

  /** Returns the term of each entry in a node's log. */
  public List<Long> terms(int node) {
    return machine(node).log.stream().map(Entry::term).toList();
  }

  public boolean isLeader(int node) {
    return machine(node).isLeader();
  }

  /** Returns the running leader with the highest term, or 0 if there is no leader. */
  public int leader() {
    int leader = 0;
    for (Machine machine : machines) {
      if (machine.isLeader() && (leader == 0 || machine.view().term() > view(leader).term())) {
        leader = machine.number;
      }
    }
    return leader;
  }

  /** Returns whether the condition holds for every running node. */
  public boolean allMatch(Predicate<View> condition) {
    for (Machine machine : machines) {
      if (machine.isUp() && !condition.test(machine.view())) {
        return false;
      }
    }
    return true;
  }

  /** Returns the state of every node, one per line. */
  public String states() {
    return machines.stream()
        .map(machine -> "\n    n" + machine.number + ": " + Narration.state(machine))
        .collect(Collectors.joining());
  }

  public void after(int millis, Runnable action) {
    events.add(new Event(now + millis, order++, action));
  }

  public void run(int millis) {
    runUntil(millis, () -> false);
  }

  /**
   * Runs the simulation until the condition is true or {@code millis} have passed. Returns whether
   * the condition became true.
   */
  public boolean runUntil(int millis, BooleanSupplier condition) {
    int end = now + millis;
    while (!condition.getAsBoolean()) {
      if (events.element().at() > end) {
        now = end;
        return false;
      }
      Event event = events.remove();
      now = event.at();
      event.action().run();
    }
    return true;
  }

  private Machine machine(int node) {
    return machines.get(node - 1);
  }

  private void tick() {
    messagesAtTick = messages;
    after(TICK_MILLIS, this::tick);
    for (Machine machine : machines) {
      processInput(machine, TICK);
    }
  }

  private void linksChanged(String description) {
    machines.forEach(machine -> recorder.health(machine, links));
    recorder.narrate(1, description);
  }

  /**
   * Processes one input (such as a message or a tick) on a node. If the input causes disk syncs
   * that take no time, their completion is processed too. All of this appears as one line in the
   * {@link Story}.
   */
  private void processInput(Machine machine, Input input) {
    if (!machine.isUp() || (now < machine.pausedUntil && !(input instanceof Input.Persisted))) {
      return;
    }
    View before = machine.view();
    List<Effect> recorded = story.isRecording() ? new ArrayList<>() : null;
    try {
      for (Input next = input; next != null; ) {
        next = step(machine, next, recorded);
      }
    } catch (RuntimeException e) {
      recorder.narrate(
          machine.number,
          "n" + machine.number + " " + Narration.describeEvent(input, List.of()) + "  => fails");
      throw e;
    }
    boolean hasNewViolation =
        firstViolation == null
            && setup.violationPolicy() != Setup.ViolationPolicy.NONE
            && hasViolation();
    boolean isScriptedInput =
        setup.violationPolicy() == Setup.ViolationPolicy.NONE && input instanceof Input.Received;
    if (recorded != null) {
      recorder.handled(machine, before, input, recorded, hasNewViolation || isScriptedInput);
    }
    reportViolation();
  }

  private boolean hasViolation() {
    return invariants.firstViolation() != null;
  }

  private void reportViolation() {
    Violation violation = invariants.firstViolation();
    if (violation == null
        || firstViolation != null
        || setup.violationPolicy() == Setup.ViolationPolicy.NONE) {
      return;
    }
    firstViolation = violation;
    violationLine = recorder.last();
    if (setup.violationPolicy() == Setup.ViolationPolicy.STRICT) {
      throw violation;
    }
  }

  /**
   * Passes one input to a node's consensus implementation. If this causes a disk sync that
   * completes immediately, returns the input that reports the completion. Otherwise returns null.
   */
  private @Nullable Input step(Machine machine, Input input, @Nullable List<Effect> recorded) {
    Consensus consensus = requireNonNull(machine.consensus);
    View before = machine.view();
    List<Effect> effects = consensus.step(input);
    long written = 0;
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist write) {
        machine.write(write);
        written = write.sequence();
      } else if (effect instanceof Effect.Send send) {
        send(machine.number, send);
      } else if (effect instanceof Effect.Apply apply && recorded != null) {
        // so that the trace viewer shows the entries as applied
        consensus.step(new Input.Applied(apply.entries().getLast().index()));
      }
    }
    machine.view = consensus.view();
    Machine.truncate(machine.log, machine.view().lastIndex());
    Input next = written == 0 ? null : sync(machine, written);
    invariants.checkStep(machine, before, input, effects);
    if (recorded != null) {
      recorded.addAll(effects);
    }
    return next;
  }

  private @Nullable Input sync(Machine machine, long sequence) {
    if (machine.syncMillis == 0) {
      machine.sync(sequence);
      return new Input.Persisted(sequence);
    }
    int incarnationAtWrite = machine.incarnation;
    after(
        machine.syncMillis,
        () -> {
          if (machine.incarnation == incarnationAtWrite
              && !machine.writes.isEmpty()
              && machine.writes.getFirst().sequence() <= sequence) {
            machine.sync(sequence);
            processInput(machine, new Input.Persisted(sequence));
          }
        });
    return reportsEarly ? new Input.Persisted(sequence) : null;
  }

  private void send(int from, Effect.Send send) {
    int recent = ++messages - messagesAtTick;
    if (recent > MAX_MESSAGES_PER_TICK * size()) {
      throw new Violation(
          RaftRules.NO_STORM,
          "expected at most "
              + MAX_MESSAGES_PER_TICK * size()
              + " messages within 10 ms, got "
              + recent);
    }
    if (setup.violationPolicy() == Setup.ViolationPolicy.NONE) {
      sent.add(send);
      return;
    }
    int to = (int) send.to().value();
    for (int copies = links.copies(from, to); copies > 0; copies--) {
      after(
          links.delay(from, to),
          () -> {
            if (!links.isCut(from, to)) {
              deliver(from, to, send.message());
            }
          });
    }
  }
}
