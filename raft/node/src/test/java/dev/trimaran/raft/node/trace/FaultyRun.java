package dev.trimaran.raft.node.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import java.io.BufferedOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Prints the traces of runs with known faults, for the dashboard's {@code test/narration.js}. A run
 * is the production Raft core and its recorder on a busy machine, so that steps, syncs and messages
 * are late. The lines of the kind {@code truth} record the faults, and an empty line ends a run.
 */
final class FaultyRun {

  private static final long SECOND = 1_000_000;
  private static final long TICK = 10_000;
  private static final long START = 1_800_000_000 * SECOND;
  private static final int ROUTINE_LINES_PER_TICK = 2;
  private static final RaftLimits LIMITS =
      new RaftLimits(100, 10, 1 << 16, 16, 1024, 1 << 20, 1 << 20, 1 << 10);

  private record Event(long at, long order, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private final SplittableRandom random;
  private final PrintStream out;
  private final List<Node> nodes;
  private final long maxDelay;
  private long now = START;
  private long order;

  /** Takes the first seed and the number of runs. */
  static void main(String[] arguments) {
    var out = new PrintStream(new BufferedOutputStream(System.out, 1 << 16), false, UTF_8);
    for (long run = 0; run < Long.parseLong(arguments[1]); run++) {
      new FaultyRun(Long.parseLong(arguments[0]) + run, out).run();
      out.println();
    }
    out.flush();
  }

  private FaultyRun(long seed, PrintStream out) {
    this.out = out;
    random = new SplittableRandom(seed);
    maxDelay = List.of(1_000, 20_000, 80_000).get(random.nextInt(3));
    nodes = IntStream.rangeClosed(1, random.nextInt(4) == 0 ? 5 : 3).mapToObj(Node::new).toList();
  }

  private void run() {
    for (Node node : nodes) {
      node.start();
      after(random.nextLong(TICK), node::tick);
    }
    for (int round = random.nextInt(1, 3); round > 0; round--) {
      pass(random.nextLong(5 * SECOND, 8 * SECOND));
      injectFault();
    }
    pass(6 * SECOND);
  }

  /** Injects a fault into the leader, and sometimes takes its majority away for a long time. */
  private void injectFault() {
    Node leader =
        nodes.stream()
            .filter(node -> node.trace.view().role() == Role.LEADER)
            .findAny()
            .orElse(nodes.getFirst());
    List<Node> others = nodes.stream().filter(node -> !node.equals(leader)).toList();
    int kind = random.nextInt(8);
    if (kind == 0) {
      leader.step(new Input.TransferRequested(++order, others.getFirst().id));
      return;
    }
    List<Node> victims = new ArrayList<>(List.of(leader));
    victims.addAll(others.subList(0, random.nextInt(4) == 0 ? nodes.size() / 2 : 0));
    for (Node victim : victims) {
      victim.enter(
          kind == 1 ? "paused" : kind == 2 ? "cut" : random.nextInt(9) == 0 ? "paused" : "down");
      pass(random.nextLong(random.nextBoolean() ? TICK : 2 * SECOND));
    }
    pass(random.nextLong(SECOND, (victims.size() > 1 ? 25 : 8) * SECOND));
    for (Node victim : victims.reversed()) {
      victim.enter("up");
      pass(random.nextLong(3 * SECOND));
    }
  }

  private void after(long micros, Runnable action) {
    events.add(new Event(now + micros, order++, action));
  }

  private void pass(long micros) {
    long end = now + micros;
    while (events.element().at() <= end) {
      Event event = events.remove();
      now = Math.max(now, event.at());
      event.action().run();
    }
    now = Math.max(now, end);
  }

  /** Most delays are short, and a few are as long as a busy machine makes them. */
  private long delay() {
    return 50 + (long) (maxDelay * Math.pow(random.nextDouble(), 3));
  }

  private final class Node {
    private final NodeId id;
    private final MemoryStorage storage = new MemoryStorage();
    private final List<Input> waiting = new ArrayList<>();

    /** When the last message to each peer arrives, and under the node's own ID the last sync. */
    private final Map<NodeId, Long> arrivals = new HashMap<>();

    private String condition = "up";
    private int incarnation;

    @SuppressWarnings("NullAway.Init") // A run starts every node first.
    private Trace trace;

    Node(int number) {
      id = new NodeId(number);
    }

    void start() {
      var voters =
          Configuration.of(nodes.stream().map(node -> node.id).collect(Collectors.toSet()));
      var core =
          new RaftCore(
              id, voters, LIMITS, storage.restored(), new SeededRandomness(random.nextLong()));
      var source =
          new Trace.Source("kv", node -> "n" + node.value(), () -> ++now, ROUTINE_LINES_PER_TICK);
      trace = new Trace(core, storage.restored(), source, out::println);
    }

    void enter(String next) {
      out.println(TraceLine.of(++now, "n" + id.value(), "truth").with("condition", next));
      boolean restarts = condition.equals("down");
      condition = next;
      if (next.equals("down")) {
        incarnation++;
        nodes.forEach(peer -> deliver(peer, new Input.Unreachable(id)));
      } else if (restarts) {
        start();
      } else if (next.equals("up")) {
        waiting.forEach(this::step);
        waiting.clear();
      }
    }

    void tick() {
      after(TICK, this::tick);
      if (!condition.equals("paused")) {
        step(new Input.Tick());
      }
      if (condition.equals("up")
          && trace.view().role() == Role.LEADER
          && random.nextInt(100) == 0) {
        step(new Input.Proposed(List.of(new Proposal(++order, new byte[1]))));
      }
    }

    void step(Input input) {
      if (condition.equals("paused")) {
        waiting.add(input);
      } else if (!condition.equals("down")) {
        trace.step(input).forEach(this::perform);
      }
    }

    private void perform(Effect effect) {
      if (effect instanceof Effect.Persist persist) {
        storage.store(persist);
        deliver(this, new Input.Persisted(persist.sequence()));
      } else if (effect instanceof Effect.Apply apply) {
        deliver(this, new Input.Applied(apply.entries().getLast().index()));
      } else if (effect instanceof Effect.Send send) {
        Node to = nodes.get((int) send.to().value() - 1);
        if (!condition.equals("cut") && !to.condition.equals("cut")) {
          deliver(to, new Input.Received(id, send.message()));
        }
      }
    }

    /** Delivers in order, and only to the incarnation that is running now. */
    private void deliver(Node to, Input input) {
      int receiver = to.incarnation;
      long at = arrivals.merge(to.id, now + delay(), Math::max);
      if (!to.condition.equals("down")) {
        after(
            at - now,
            () -> {
              if (to.incarnation == receiver) {
                to.step(input);
              }
            });
      }
    }
  }
}
