package dev.trimaran.raft.typed;

import dev.trimaran.base.port.Clock;
import dev.trimaran.io.SystemClock;
import dev.trimaran.raft.typed.encoding.DeepCopy;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds code that would make the nodes diverge, while its author is still testing it.
 *
 * <p>Before a command is proposed, it runs on several copies of the state, followed by the next
 * timers. The runs differ in everything that the log does not fix: the system clock, random
 * numbers, static fields and identity hash codes. Any dependence on those shows in their results or
 * states. A query runs once, and the state is compared before and after it.
 *
 * <p>The check covers the first calls of each class of command or query, and ends once the state is
 * large. Its verdict depends on the node, so it never applies to an entry in the log.
 */
final class DeterminismCheck<M extends TypedMachine<C, R>, C, R> {

  static final int MAX_CALLS = 100;
  static final int MAX_STATE_BYTES = 64 << 10;

  /** Two runs often agree on a random choice between few values, so the first calls get more. */
  private static final int MAX_RUNS = 16;

  private static final int MAX_TIMERS = 20;
  private static final int CONTEXT_CHARACTERS = 120;
  private static final long PAUSE_NANOS = 200_000;

  /** Reports a machine that has failed the check. */
  static final class Failure extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    Failure(String message) {
      super(message);
    }
  }

  /** What one run has observed after the command, and after the timers that follow it. */
  private record Run(String afterCommand, Set<String> timers, String afterTimers) {}

  private final MachineType<M, C, R> type;

  /** The number of calls that have passed. A failure makes it so low that the check continues. */
  private final ClassValue<AtomicInteger> passed =
      new ClassValue<>() {
        @Override
        protected AtomicInteger computeValue(Class<?> kind) {
          return new AtomicInteger();
        }
      };

  private volatile boolean hasSeenLargeState;

  DeterminismCheck(MachineType<M, C, R> type) {
    this.type = type;
  }

  /** Returns whether the next call of this class of command or query may need a check. */
  boolean covers(Class<?> kind) {
    return !hasSeenLargeState && passed.get(kind).get() < MAX_CALLS;
  }

  /** Decides about a call, and ends the check if the state has become large. */
  private boolean isDue(Class<?> kind, M state) {
    if (covers(kind) && !isSmall(state)) {
      hasSeenLargeState = true;
    }
    return covers(kind);
  }

  private boolean isSmall(M state) {
    return type.states().fitsInto(MAX_STATE_BYTES, state);
  }

  /** Throws unless the constructor, and the timers that it sets, always give the same state. */
  void checkInitialState(long nowMs) {
    String difference =
        isSmall(type.initial())
            ? compareRuns(MAX_RUNS, "its initial state", () -> run(type.initial(), null, nowMs))
            : null;
    if (difference != null) {
      throw new IllegalArgumentException(difference);
    }
  }

  /** Throws unless a command always has the same effect on a state, which it leaves unchanged. */
  void checkCommand(Class<?> kind, M state, byte[] command, long nowMs) {
    if (!isDue(kind, state)) {
      return;
    }
    int runs = Math.max(2, MAX_RUNS / Math.max(1, passed.get(kind).get() + 1));
    String difference =
        compareRuns(
            runs,
            "the effect of " + kind.getSimpleName(),
            () -> run(DeepCopy.withHashOrder(state), command, nowMs));
    record(kind, difference == null);
    if (difference != null) {
      throw new Failure("the command had no effect, because " + difference);
    }
  }

  private void record(Class<?> kind, boolean hasPassed) {
    passed.get(kind).updateAndGet(calls -> hasPassed ? calls + 1 : Integer.MIN_VALUE);
  }

  private @Nullable String compareRuns(int runs, String subject, Supplier<Run> run) {
    Run first = run.get();
    awaitNextMillisecond();
    for (int i = 1; i < runs; i++) {
      Run other = run.get();
      if (!first.afterCommand().equals(other.afterCommand())) {
        return describe(subject, first.afterCommand(), other.afterCommand());
      } else if (!first.afterTimers().equals(other.afterTimers())) {
        return describe(
            "the effect of the timers " + first.timers(), first.afterTimers(), other.afterTimers());
      }
    }
    return null;
  }

  private static void awaitNextMillisecond() {
    Clock clock = new SystemClock();
    long startMs = clock.currentTimeMillis();
    while (clock.currentTimeMillis() == startMs) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private String describe(String subject, String one, String other) {
    return ("%s is not deterministic, so its nodes would diverge: %s differs between two runs%s\n"
            + "Pass a random value in a command, as in new Place(UUID.randomUUID()). For the time,"
            + " implement TimedMachine and use the now of apply(command, now). Keep a counter in an"
            + " instance field, and iterate over a LinkedHashSet or LinkedHashMap")
        .formatted(type.name(), subject, excerpts(one, other));
  }

  /** A command that throws is undone, so only the fact that it throws must be the same. */
  private Run run(M copy, byte @Nullable [] command, long nowMs) {
    String afterCommand = "an exception";
    var timers = new TreeSet<String>();
    var afterTimers = new StringBuilder();
    try {
      afterCommand = (command == null ? "" : apply(copy, command, nowMs)) + stateText(copy);
      long timeMs = nowMs;
      MachineType.Due due = type.due(copy, Replica.NEVER - 1, null);
      for (int i = 0; due != null && i < MAX_TIMERS; i++) {
        timeMs = Math.max(timeMs, due.timeMs());
        C timer = type.commands().decode(due.command());
        timers.add(timer.getClass().getSimpleName());
        afterTimers.append(type.commands().canonicalText(timer) + " at " + due.time() + ": ");
        afterTimers.append(apply(copy, due.command(), timeMs));
        due = type.due(copy, Replica.NEVER - 1, due);
      }
      afterTimers.append(timers.isEmpty() ? "" : stateText(copy));
    } catch (Exception | Error e) {
      afterTimers.append("an exception"); // The node reports it if it recurs in the log.
    }
    return new Run(afterCommand, timers, afterTimers.toString());
  }

  private String apply(M copy, byte[] command, long timeMs) {
    byte[] result = type.apply(copy, type.commands().decode(command), timeMs);
    return "result " + type.resultText(result) + ", ";
  }

  private String stateText(M state) {
    return isSmall(state) ? "state " + type.states().canonicalText(state) : "a large state";
  }

  /** Surrounds a query. */
  interface Guard extends AutoCloseable {
    /** Undoes the query's changes and throws, if it has made any. */
    @Override
    void close();
  }

  /**
   * Returns the guard for a query, or null if it needs none. The query gets the state itself, so
   * that its function runs only once and sees the transient fields.
   */
  @Nullable Guard guardQuery(Class<?> kind, M state, Runnable undo) {
    if (!isDue(kind, state)) {
      return null;
    }
    String before = type.orderedText(state);
    return () -> {
      String after = isSmall(state) ? type.orderedText(state) : "a large state";
      record(kind, before.equals(after));
      if (!before.equals(after)) {
        undo.run();
        throw new Failure(changedBy("the query", type, before, after));
      }
    };
  }

  static String changedBy(String reader, MachineType<?, ?, ?> type, String before, String after) {
    return ("%s must not change the state of %s, because the other nodes would not make the change%s\n"
            + "Read with getOrDefault instead of computeIfAbsent, sort a copy of a list, declare a"
            + " cache transient, or make the change with a command")
        .formatted(reader, type.name(), excerpts(before, after));
  }

  /** Shows two texts around their first difference, each on its own line after a colon. */
  static String excerpts(String one, String other) {
    int at = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    return ":\n  " + excerpt(one, at) + "\n  " + excerpt(other, at);
  }

  private static String excerpt(String text, int at) {
    int from = Math.max(0, at - CONTEXT_CHARACTERS);
    int to = Math.min(text.length(), at + CONTEXT_CHARACTERS);
    return (from > 0 ? "..." : "") + text.substring(from, to) + (to < text.length() ? "..." : "");
  }
}
