package dev.trimaran.chaos.process.cache;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.resp.RespClient;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.chaos.process.run.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The workload of the cache. Its clients append to a fixed set of Redis lists, and each list has
 * three writers. Two writers act as ordinary Redis clients and connect to different nodes, so a
 * fault in one node cannot disconnect both. The third writer acts as a Redis Cluster client.
 * Additional keys are written once at the start, so that there is data to move when nodes join or
 * leave.
 */
public final class CacheWorkload implements Workload {

  /** The conditions under which the loss of an acknowledged write is not a violation. */
  public enum Losses {
    NEVER,
    /** If the servers' write consistency is {@code ONE}, which does not survive a failover. */
    AT_LEVEL_ONE
  }

  /** The rate at which data moves between nodes, in bytes per second. */
  private static final String MOVE_RATE = "512kb";

  private static final int STATIC_KEY_COUNT = 5_000;

  private static final int LIST_COUNT = 10;
  private static final int BATCH_SIZE = 500;

  private interface Step {
    void run() throws IOException;
  }

  private final ClusterUnderTest cluster;
  private final Losses losses;
  private final Duration writePause;
  private final Errors errors = new Errors();
  private final SlotChecker slots = new SlotChecker(errors);
  private final List<ListWriter.Target> lists = new ArrayList<>();
  private final List<FutureTask<Boolean>> running = new CopyOnWriteArrayList<>();
  private final Set<Node> polled = new HashSet<>();
  private String level = "unknown";
  private int lost;
  private volatile boolean stopped;

  /**
   * Creates the clients without starting them.
   *
   * @param writePause the pause of each writer between two requests
   */
  public CacheWorkload(ClusterUnderTest cluster, Duration writePause, Losses losses) {
    this.writePause = writePause;
    this.cluster = cluster;
    this.losses = losses;
    for (int i = 0; i < LIST_COUNT; i++) {
      lists.add(new ListWriter.Target(new KeyLedger("list:" + i), new OutageMeter(), errors));
    }
  }

  /**
   * Returns a program that moves cache data slowly, so that a move is still in progress when a
   * fault is injected. A program that already sets the rate is returned unchanged.
   */
  public static Program withSlowMoves(Program program) {
    return program.command().stream().anyMatch(word -> word.startsWith("--cache-move-rate"))
        ? program
        : program.with(List.of("--cache-move-rate", MOVE_RATE));
  }

  @Override
  public String name() {
    return "cache";
  }

  @Override
  public List<OutageMeter> meters() {
    return lists.stream().map(ListWriter.Target::meter).toList();
  }

  private static String staticValue(int number) {
    return String.format(Locale.ROOT, "%08d", number).repeat(25);
  }

  @Override
  public void start() throws IOException {
    try (var client = cluster.members().getFirst().connectToCache()) {
      client.send("CLIENT", "CONSISTENCY");
      level = client.reply().get(1);
      for (int first = 0; first < STATIC_KEY_COUNT; first += BATCH_SIZE) {
        Stream<String> pairs =
            IntStream.range(first, first + BATCH_SIZE)
                .boxed()
                .flatMap(i -> Stream.of("rest:" + i, staticValue(i)));
        client.call(Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new));
      }
    }
    for (int i = 0; i < LIST_COUNT; i++) {
      for (ListWriter.Mode mode : ListWriter.Mode.values()) {
        var writer = new ListWriter(lists.get(i), cluster::serving, i + mode.ordinal(), mode);
        repeat(writer::step, writePause, writer::close);
      }
    }
    repeat(this::pollNewNodes, writePause.multipliedBy(2), () -> {});
  }

  /** Starts a thread for each new node, so that a paused node does not delay the other polls. */
  private void pollNewNodes() {
    for (Node node : cluster.nodes()) {
      if (polled.add(node)) {
        repeat(() -> pollSlots(node), writePause.multipliedBy(2), () -> {});
      }
    }
  }

  private void pollSlots(Node node) {
    if (node.process().isAlive()) {
      slots.poll(node);
    }
  }

  private void repeat(Step step, Duration pause, Step last) {
    var task =
        new FutureTask<>(() -> {
          while (!stopped) {
            step.run();
            Thread.sleep(pause);
          }
          last.run();
          return true;
        });
    running.add(task);
    Thread.startVirtualThread(task);
  }

  /** Returns the keys of the lists. */
  public List<String> keys() {
    return lists.stream().map(list -> list.ledger().key()).toList();
  }

  @Override
  public void stop() {
    stopped = true;
  }

  @Override
  public Findings checkNodes() throws IOException, InterruptedException {
    for (FutureTask<Boolean> task : running) {
      try {
        task.get();
      } catch (ExecutionException e) {
        throw new IOException("a client has failed: " + e.getCause(), e);
      }
    }
    List<String> found = new ArrayList<>();
    List<String> unchecked = new ArrayList<>();
    for (Node node : cluster.members()) {
      try (var client = node.connectToCache()) {
        lost = 0;
        for (ListWriter.Target list : lists) {
          client.send("LRANGE", list.ledger().key(), "0", "-1");
          List<String> words = client.reply();
          found.addAll(list.ledger().violations(words, mayLoseWrites()));
          lost += list.ledger().lost(words);
        }
        found.addAll(checkStaticKeys(client));
      } catch (IOException e) {
        unchecked.add(node + " could not be read at the end: " + e.getMessage());
      }
    }
    return new Findings(found, unchecked).plus(slots.findings());
  }

  @Override
  public Findings checkHistory() {
    return errors.findings();
  }

  private boolean mayLoseWrites() {
    return losses == Losses.AT_LEVEL_ONE && level.equals("ONE");
  }

  /** Describes the servers' write consistency, and the guarantee that was checked. */
  public String guarantee() {
    return "write consistency "
        + level
        + (mayLoseWrites()
            ? ": a failover may lose acknowledged writes (" + lost + " were lost)"
            : ": no acknowledged write may be lost");
  }

  private static List<String> checkStaticKeys(RespClient client) throws IOException {
    Stream<String> keys = IntStream.range(0, STATIC_KEY_COUNT).mapToObj(i -> "rest:" + i);
    client.send(Stream.concat(Stream.of("MGET"), keys).toArray(String[]::new));
    List<String> values = client.reply();
    long wrong =
        IntStream.range(0, STATIC_KEY_COUNT)
            .filter(i -> !values.get(i).equals(staticValue(i)))
            .count();
    return wrong == 0
        ? List.of()
        : List.of(wrong + " keys that were never modified are lost or wrong");
  }

  /** Returns the number of writes with each outcome. */
  public CacheReport.Writes writes() {
    return lists.stream()
        .map(list -> list.ledger().writes())
        .reduce(CacheReport.Writes::plus)
        .orElseThrow();
  }

  Errors errors() {
    return errors;
  }

  SlotChecker slots() {
    return slots;
  }

  @Override
  public void close() {
    stop();
  }
}
