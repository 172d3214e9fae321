package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.report.Results;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.SuiteResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs suites one after the other. A failed turn is reported, and the other turns still run. */
final class Runner {

  /**
   * A program leaves a suite after this many aborted turns, since each can last a whole timeout.
   */
  private static final int MAX_ABORTED_TURNS = 2;

  private final Consumer<String> progress;
  private final @Nullable Path file;
  private final double limitSeconds;
  private final Results results =
      new Results(
          machine() + ", " + Instant.now().truncatedTo(ChronoUnit.SECONDS), new ArrayList<>());
  private final long startNanos = System.nanoTime();
  private List<SuiteResult> earlier = List.of();

  /**
   * Creates a runner.
   *
   * @param file the file in which the results are saved after every turn, or null
   * @param limitSeconds the time after which no round should still be running
   */
  Runner(Consumer<String> progress, @Nullable Path file, double limitSeconds) {
    this.limitSeconds = limitSeconds;
    this.progress = progress;
    this.file = file;
  }

  private static String machine() {
    return String.format(
        Locale.ROOT,
        "%s %s, %s, Java %s",
        System.getProperty("os.name"),
        System.getProperty("os.arch"),
        Row.count(Runtime.getRuntime().availableProcessors(), "core"),
        Runtime.version());
  }

  /** Makes the file retain the suites that it already contains, unless they run again. */
  void keepSavedSuites() throws IOException {
    if (file != null && Files.exists(file)) {
      Results saved = Results.read(List.of(file));
      if (!saved.machine().startsWith(machine())) {
        throw new IOException(
            file + " is from another machine or JDK (" + saved.machine() + "); save to a new file");
      }
      earlier = saved.suites();
    }
  }

  Results run(List<Suite> suites) throws IOException, InterruptedException {
    save(); // An unwritable file is reported before any time is spent.
    for (Suite suite : suites) {
      run(suite);
    }
    try {
      save();
    } catch (IOException e) {
      progress.accept(e.getMessage()); // The caller can still print the results.
    }
    return results;
  }

  private void run(Suite suite) throws InterruptedException {
    Map<String, String> versions = new LinkedHashMap<>();
    suite.contenders().forEach((name, contender) -> versions.put(name, contender.version()));
    var result =
        new SuiteResult(
            suite.name(),
            suite.method(),
            suite.schedule().first(),
            versions,
            suite.rows(),
            new ArrayList<>(),
            new ArrayList<>(suite.notes()),
            new ArrayList<>());
    results.suites().add(result);
    var contenders = List.copyOf(suite.contenders().entrySet());
    List<String> aborted = new ArrayList<>();
    double begin = elapsedSeconds();
    for (int round = 1; round <= suite.rounds(); round++) {
      double expected = round == 1 ? 0 : (elapsedSeconds() - begin) / (round - 1);
      if (elapsedSeconds() + expected >= limitSeconds) {
        result.notes().add("NOT MEASURED: round " + round + " and later, because of --time-limit");
        progress.accept(suite.name() + ": " + result.notes().getLast());
        return;
      }
      for (var contender : round % 2 == 1 ? contenders : contenders.reversed()) {
        String name = contender.getKey();
        var turn = new Turn(suite, name, round, result, progress, Turn.Instruments.REAL);
        if (Collections.frequency(aborted, name) >= MAX_ABORTED_TURNS) {
          turn.note("failed " + MAX_ABORTED_TURNS + " times and skipped the remaining rounds");
          continue;
        }
        long seconds = (long) elapsedSeconds();
        progress.accept(
            String.format(
                Locale.ROOT,
                "[%d:%02d] %s, round %d of %d: %s",
                seconds / 60,
                seconds % 60,
                suite.name(),
                round,
                suite.rounds(),
                name));
        if (!completes(contender.getValue(), turn)) {
          aborted.add(name);
        }
      }
    }
  }

  private double elapsedSeconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private boolean completes(Contender contender, Turn turn) throws InterruptedException {
    boolean isComplete = false;
    try {
      contender.body().run(turn);
      isComplete = true;
    } catch (IOException | RuntimeException e) {
      turn.fail(Objects.requireNonNullElse(e.getMessage(), e.toString()));
    } finally {
      try (turn) {
        save();
      } catch (IOException | RuntimeException e) {
        turn.fail("after the turn: " + e.getMessage());
      }
    }
    return isComplete;
  }

  private void save() throws IOException {
    if (file != null) {
      List<SuiteResult> all = new ArrayList<>(earlier);
      results.suites().forEach(suite -> all.removeIf(old -> old.name().equals(suite.name())));
      all.addAll(results.suites());
      new Results(results.machine(), all).save(file);
    }
  }
}
