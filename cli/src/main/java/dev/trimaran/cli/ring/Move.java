package dev.trimaran.cli.ring;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.cache.RingHealth;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Output;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Watches the ring while data moves to a node or off it. It waits for as long as anything moves.
 */
final class Move {

  private static final long POLL_MILLIS = 200;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final CacheOptions connection;
  private final Output answers;
  private final String name;
  private RingState last;

  Move(CacheOptions connection, Output answers, RingState before, String name) {
    this.connection = connection;
    this.answers = answers;
    this.name = name;
    this.last = before;
    // The node that was asked may be the one that ends.
    connection.fallBackTo(before.nodes().stream().map(node -> node.text("plain")).toList());
  }

  /** The ring as it was last seen. */
  RingState last() {
    return last;
  }

  /**
   * Waits until a process that was just started is in the ring.
   *
   * @param alive fails once that process has ended
   * @param runBefore the run that the ring had under its name, or 0
   */
  void awaitJoin(Runnable alive, long runBefore) throws InterruptedException {
    await(
        alive, ring -> ring.node(name).filter(node -> node.number("run") > runBefore).isPresent());
  }

  /** Waits until the node holds all that it should. */
  RingState awaitShare() throws InterruptedException {
    await(
        () -> {}, ring -> ring.node(name).filter(Move::hasItsShare).isPresent() && isSettled(ring));
    return last;
  }

  private static boolean hasItsShare(Fields node) {
    return node.text("state").equals("active")
        && node.number("in_sets_of") >= node.number("planned");
  }

  /**
   * Waits until the node holds nothing.
   *
   * @param ending whether its process is still to end
   */
  void awaitEmpty(BooleanSupplier ending) throws InterruptedException {
    await(
        () -> {},
        ring ->
            ring.node(name).map(Move::isOut).orElse(true)
                && isSettled(ring)
                && !ending.getAsBoolean());
  }

  /** A voter stays in the ring. */
  private static boolean isOut(Fields node) {
    return node.number("voter") == 1 && node.number("in_sets_of") + node.number("planned") == 0;
  }

  /**
   * Whether the ring has a plan for its present nodes, and follows it. What is planned for a node
   * that is away stays elsewhere until that is back, and is not waited for.
   */
  private boolean isSettled(RingState ring) {
    boolean anyAway =
        ring.nodes().stream()
            .anyMatch(node -> node.number("planned") > 0 && !RingState.isAlive(node));
    return (anyAway || ring.health().moving() == 0)
        && Fields.ask(connection, List.of("PLAN")).parts("nodes").stream()
            .allMatch(node -> node.number("would_hold") == planned(ring, node.text("name")));
  }

  private static long planned(RingState ring, String node) {
    return ring.node(node).map(known -> known.number("planned")).orElse(0L);
  }

  private void await(Runnable check, Predicate<RingState> isDone) throws InterruptedException {
    long movedNanos = System.nanoTime();
    try {
      while (true) {
        check.run();
        List<Long> before = progress();
        String why;
        try {
          last = RingState.ask(connection);
          if (isDone.test(last)) {
            return;
          }
          RingHealth health = last.health();
          answers.rewrite(
              health.moving() + " of " + health.vnodes() + " virtual nodes are still moving ...");
          why = health.line();
        } catch (CliError e) {
          why = e.message();
        }
        if (!progress().equals(before)) {
          movedNanos = System.nanoTime();
        } else if (System.nanoTime() - movedNanos > PATIENCE.toNanos()) {
          throw stalled(why);
        }
        Thread.sleep(POLL_MILLIS);
      }
    } finally {
      answers.rewrite("");
    }
  }

  /** The table changes with each virtual node that has moved, the keys held while one does. */
  private List<Long> progress() {
    return List.of(
        last.reply().number("version"),
        last.nodes().stream().mapToLong(node -> node.number("held_keys")).sum());
  }

  private CliError stalled(String why) {
    return new CliError(
        ExitCode.INDEFINITE,
        "INDEFINITE",
        "the move for "
            + name
            + " has made no progress for "
            + PATIENCE.toSeconds()
            + " s ("
            + why
            + ")",
        "the move resumes automatically; check trimaran ring show, and restart any dead nodes");
  }
}
