package dev.trimaran.raft.typed;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The commands of {@link MachineSimulator} for one seed, and their runs on a single machine. */
record Scenario<M extends TypedMachine<C, R>, C, R>(
    MachineType<M, C, R> type, int length, Commands<M> commands, Consumer<? super M> invariant) {

  /** Supplies the encoded command for a position. Each run asks for the positions in order. */
  interface Commands<M> {
    byte[] next(int position, M state);
  }

  Scenario(MachineType<M, C, R> type, List<byte[]> commands, Consumer<? super M> invariant) {
    this(type, commands.size(), (position, state) -> commands.get(position), invariant);
  }

  /** The simulation skips ahead only to timers within this time. */
  static final long MAX_SKIP_MS = Duration.ofDays(3660).toMillis();

  private static final long START_MS = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
  private static final int COMMANDS_PER_SKIP = 10;

  /** Runs without a cluster, where a difference between two runs has only one possible cause. */
  void runAlone() {
    List<byte[]> chosen = new ArrayList<>();
    List<String> expected = observe(chosen, UnaryOperator.identity());
    compareRuns(
        chosen,
        expected,
        observe(chosen, UnaryOperator.identity()),
        "the machine is not deterministic; look for clocks, random numbers, static fields"
            + " and iteration in hash order");
    compareRuns(
        chosen,
        expected,
        observe(chosen, state -> type.states().decode(type.states().encode(state))),
        "the state does not survive a snapshot; look for transient fields, views of"
            + " other collections, and iteration in hash order");
  }

  /**
   * Returns the results and the states after each command and the timers that precede it.
   *
   * @param chosen the commands, which the first run adds and the later runs repeat
   */
  private List<String> observe(List<byte[]> chosen, UnaryOperator<M> beforeCommand) {
    List<String> observations = new ArrayList<>();
    M state = type.initial();
    long nowMs = START_MS;
    for (int position = 0; position < length; position++) {
      if (position == chosen.size()) {
        M current = state;
        read("the generator", state, () -> chosen.add(commands.next(chosen.size(), current)));
      }
      byte[] command = chosen.get(position);
      M previous = state;
      try {
        state = beforeCommand.apply(state);
        boolean skips =
            position % COMMANDS_PER_SKIP == 0 && type.nextTimerMs(state) - nowMs <= MAX_SKIP_MS;
        // Every third command has the time of its predecessor.
        long nextMs =
            skips ? Math.max(nowMs, type.nextTimerMs(state)) : nowMs + position % 3 * 100L;
        String timers = fireTimers(state, nowMs, nextMs);
        nowMs = nextMs;
        observations.add(
            timers + inspect(state, type.apply(state, type.commands().decode(command), nowMs)));
      } catch (RuntimeException | AssertionError e) {
        String when = state == previous ? "" : " after a restore from a snapshot";
        String timers = type.isTimed() ? " or a timer before it," : "";
        throw new AssertionError(label(chosen, position) + timers + " failed" + when + ": " + e, e);
      }
    }
    return observations;
  }

  private String fireTimers(M state, long fromMs, long untilMs) {
    var observed = new StringBuilder();
    long nowMs = fromMs;
    MachineType.Due due = type.due(state, untilMs, null);
    for (int fired = 0; due != null && fired < Replica.MAX_TIMERS; fired++) {
      nowMs = Math.max(nowMs, due.timeMs());
      observed.append(
          inspect(state, type.apply(state, type.commands().decode(due.command()), nowMs)));
      observed.append("; ");
      due = type.due(state, untilMs, due);
    }
    return observed.toString();
  }

  /** Checks a state, and describes it together with the result of the command that led to it. */
  String inspect(M state, byte[] result) {
    // Encoding also reports cycles, which canonicalText does not always detect.
    checkRestorable(type.states().restoreProblem(state));
    read("the invariant", state, () -> invariant.accept(state));
    return "result "
        + type.resultText(result)
        + ", state "
        + type.states().canonicalText(state)
        + (type.isTimed() ? ", next timer " + type.nextTimerMs(state) : "");
  }

  /** Runs code that reads the state as a query would. */
  private void read(String reader, M state, Runnable action) {
    String before = type.orderedText(state);
    action.run();
    String after = type.orderedText(state);
    if (!before.equals(after)) {
      throw new AssertionError(DeterminismCheck.changedBy(reader, type, before, after));
    }
  }

  private static void checkRestorable(@Nullable String problem) {
    if (problem != null) {
      throw new AssertionError("the state does not survive a snapshot: " + problem);
    }
  }

  private String label(List<byte[]> chosen, int position) {
    return "command " + (position + 1) + ", " + type.commands().decode(chosen.get(position)) + ",";
  }

  private void compareRuns(
      List<byte[]> chosen, List<String> expected, List<String> actual, String diagnosis) {
    for (int i = 0; i < expected.size(); i++) {
      if (!expected.get(i).equals(actual.get(i))) {
        throw difference(
            diagnosis + ". After " + label(chosen, i) + " two runs differ",
            expected.get(i),
            actual.get(i));
      }
    }
  }

  static AssertionError difference(String message, String one, String other) {
    return new AssertionError(message + DeterminismCheck.excerpts(one, other));
  }
}
