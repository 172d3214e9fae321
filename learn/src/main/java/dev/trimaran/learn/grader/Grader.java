package dev.trimaran.learn.grader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs a test step on its own thread, under a watchdog that detects endless loops. Java cannot stop
 * a thread that is in an endless loop. The step's thread is therefore a daemon thread, and the
 * process should exit soon after the watchdog has reported a loop. The watchdog is off under a
 * debugger, where any call can take minutes.
 */
public final class Grader {

  /**
   * The CPU time limit for one random run or scripted scenario, each of which normally takes
   * milliseconds. CPU time is used instead of elapsed time so that a busy machine cannot cause a
   * timeout.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  /**
   * The number of consecutive times that the watchdog may find the learner's thread blocked. After
   * that, the thread is considered to be blocked forever.
   */
  private static final int MAX_BLOCKED_POLLS = 20;

  private static final long POLL_MILLIS = 200;

  /** Initialized in advance, because a class whose initialization meets a full heap is unusable. */
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private Grader() {}

  /**
   * Grades one step. While the step runs, everything that this process prints is added to the
   * step's {@link Story}.
   *
   * @param onlySeed a single seed to run instead of the step's own seeds
   */
  public static Verdict grade(Step step, Class<?> solution, OptionalLong onlySeed) {
    return grade(step, solution, new Attempt(solution, onlySeed, Attempt.Mode.GRADE));
  }

  /**
   * Grades a step with one run of one seed. {@link #grade} repeats a failing seed hundreds of times
   * to shorten it, and a breakpoint would stop in each of those runs.
   */
  public static Verdict gradeOnce(Step step, Class<?> solution, long seed) {
    return grade(step, solution, new Attempt(solution, OptionalLong.of(seed), Attempt.Mode.ONCE));
  }

  /** Returns whether this JVM was started for a debugger. */
  public static boolean isDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(flag -> flag.startsWith("-agentlib:jdwp") || flag.startsWith("-Xrunjdwp"));
  }

  /** A verdict together with the recorded run, which is also available if the step passed. */
  public record Recording(Verdict verdict, Story story) {}

  /**
   * Grades one step like {@link #grade}, and records a run even if the step passes. A step with
   * random runs records its first seed, and a step with several cases records its last case.
   */
  public static Recording record(Step step, Class<?> solution, OptionalLong onlySeed) {
    var attempt = new Attempt(solution, onlySeed, Attempt.Mode.RECORD);
    Verdict verdict = grade(step, solution, attempt);
    return new Recording(
        verdict, verdict instanceof Verdict.Failed failed ? failed.story() : attempt.story());
  }

  /**
   * Runs the step. Shared static state makes a class fail in ways that say nothing about the cause,
   * so it is reported in place of the symptom. A class that passes may have such state, for example
   * a cache of hash values.
   */
  private static Verdict run(Step step, Class<?> solution, Attempt attempt) {
    StaticState statics = StaticState.of(solution);
    try {
      step.check().run(attempt);
    } catch (RuntimeException | AssertionError e) {
      Optional<String> change = statics.change();
      if (change.isEmpty()) {
        throw e;
      }
      throw new Violation(
          CodeRules.SHARED_STATE,
          change.get() + "; the step then violated " + attempt.violation(e).rule().name());
    }
    statics.observe();
    return new Verdict.Passed(attempt.note());
  }

  private static Verdict grade(Step step, Class<?> solution, Attempt attempt) {
    var task = new FutureTask<Verdict>(() -> run(step, solution, attempt));
    PrintStream out = System.out;
    PrintStream err = System.err;
    var prints = new PrintStream(new OutputCapture(attempt), true, UTF_8);
    System.setOut(prints);
    System.setErr(prints);
    Thread thread = Thread.ofPlatform().daemon().name("learner").start(task);
    try {
      return watch(task, thread, attempt);
    } catch (ExecutionException e) {
      return failed(attempt, attempt.violation(requireNonNull(e.getCause())), attempt.story());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while grading " + step.name(), e);
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  private static Verdict watch(FutureTask<Verdict> task, Thread thread, Attempt attempt)
      throws ExecutionException, InterruptedException {
    long seen = -1;
    long since = 0;
    int waiting = 0;
    while (true) {
      try {
        thread.join(POLL_MILLIS);
        if (task.isDone()) {
          return task.get();
        }
        long used = THREADS.getThreadCpuTime(thread.threadId());
        if (attempt.progress() != seen) {
          seen = attempt.progress();
          since = used;
        }
        waiting = thread.getState() == Thread.State.RUNNABLE ? 0 : waiting + 1;
        if ((used - since > TIMEOUT.toNanos() || waiting > MAX_BLOCKED_POLLS) && !isDebugged()) {
          String detail = "a call does not return" + attempt.place(thread.getStackTrace());
          return failed(attempt, new Violation(CodeRules.ENDS, detail), Story.silent());
        }
      } catch (OutOfMemoryError _) {
        // The learner's thread will also run out of memory, and then free the heap.
      }
    }
  }

  private static Verdict failed(Attempt attempt, Violation violation, Story story) {
    return new Verdict.Failed(
        violation.rule(), String.valueOf(violation.getMessage()), story, attempt.seed());
  }
}
