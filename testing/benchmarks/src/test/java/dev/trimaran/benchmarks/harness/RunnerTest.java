package dev.trimaran.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Results;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.Spread;
import dev.trimaran.benchmarks.report.SuiteResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunnerTest {

  private static final Row ROW = Row.of("put", Metric.PER_SECOND);

  private final List<String> turns = new ArrayList<>();

  /** Returns a program whose load takes no time and reports the given throughput. */
  private Contender program(String name, boolean hasJit, double perSecond, long errors) {
    return new Contender(
        "1.0",
        hasJit,
        turn ->
            turn.measure(
                List.of(ROW),
                row -> row,
                (_, _, _, probe) -> {
                  turns.add(name);
                  probe.opened();
                  probe.closed();
                  return new Reading(perSecond, 1, 2, errors, "rejected");
                }));
  }

  private static Suite suite(int rounds, double first, Contender ours, Contender theirs) {
    Map<String, Contender> contenders = new LinkedHashMap<>();
    contenders.put("ours", ours);
    contenders.put("theirs", theirs);
    return new Suite(
        "kv", "", rounds, new Schedule(first, 0, 1, 0), List.of(ROW), contenders, List.of());
  }

  private static Results run(Suite... suites) throws Exception {
    return new Runner(_ -> {}, null, 60).run(List.of(suites));
  }

  @Test
  void evenRoundsReverseTheOrder() throws Exception {
    Results results = run(suite(3, 0, program("a", true, 30, 0), program("b", true, 10, 0)));

    assertThat(turns).containsExactly("a", "b", "b", "a", "a", "b");
    assertThat(results.hasFailures()).isFalse();
    assertThat(results.suites().getFirst().comparisons().getFirst().ratios())
        .isEqualTo(Map.of(Phase.WARM, new Spread(3, 3, 3, 3)));
  }

  @Test
  void aProgramWithoutAJitCompilerIsMeasuredOnceForAllPhases() throws Exception {
    SuiteResult result =
        run(suite(1, 30, program("a", true, 30, 0), program("b", false, 10, 0)))
            .suites()
            .getFirst();

    assertThat(turns).containsExactly("a", "a", "a", "b");
    assertThat(result.comparisons().getFirst().ratios()).containsOnlyKeys(Phase.values());
    assertThat(result.notes()).anyMatch(note -> note.startsWith("theirs has no JIT"));
  }

  @Test
  void keepsOtherResultsWhenOneProgramFails() throws Exception {
    var broken =
        new Contender(
            "0",
            true,
            _ -> {
              throw new IOException("no such flag");
            });
    Results results =
        run(
            suite(4, 0, broken, program("b", true, 10, 0)),
            suite(1, 0, program("c", true, 1, 0), program("d", true, 1, 0)));

    assertThat(turns).containsExactly("b", "b", "b", "b", "c", "d");
    assertThat(results.hasFailures()).isTrue();
    assertThat(results.suites().getFirst().failures())
        .containsExactly("ours, round 1: no such flag", "ours, round 2: no such flag");
    assertThat(results.suites().getFirst().notes()).anyMatch(note -> note.contains("skipped"));
  }

  @Test
  void roundsAfterTheTimeLimitAreSkippedAndReported() throws Exception {
    Results results =
        new Runner(_ -> {}, null, 0)
            .run(List.of(suite(2, 0, program("a", true, 1, 0), program("b", true, 1, 0))));

    assertThat(turns).isEmpty();
    assertThat(results.suites().getFirst().notes())
        .singleElement()
        .asString()
        .contains("--time-limit");
  }

  @Test
  void rerunningASuiteReplacesOnlyThatSuitesSavedResults(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("results.json");
    for (String name : List.of("kv", "cache", "kv")) {
      var runner = new Runner(_ -> {}, file, 60);
      runner.keepSavedSuites();
      var programs = Map.of("ours", program("a", false, 1, 0));
      runner.run(List.of(new Suite(name, "", 1, Schedule.NONE, List.of(ROW), programs, List.of())));
    }
    assertThat(Results.read(List.of(file)).suites())
        .map(SuiteResult::name)
        .containsExactly("cache", "kv");

    new Results("a mainframe", List.of()).save(file);
    assertThatThrownBy(new Runner(_ -> {}, file, 60)::keepSavedSuites)
        .hasMessageContaining("another machine");
  }

  @Test
  void reportsRequestErrorsAsASuiteFailure() throws Exception {
    assertThat(
            run(suite(1, 0, program("a", true, 30, 7), program("b", true, 10, 0)))
                .suites()
                .getFirst()
                .failures())
        .containsExactly("ours, round 1: put: 7 errors; first error: rejected");
  }

  @Test
  void eachTurnIsSavedAndCleanedUpBeforeTheNext(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("results.json");
    List<Path> directories = new ArrayList<>();
    var first =
        new Contender(
            "1",
            true,
            turn -> {
              directories.add(turn.newGroup().directory());
              turn.record(ROW, Phase.WARM, Map.of(Metric.PER_SECOND, 5));
            });
    var second =
        new Contender(
            "2",
            true,
            _ -> {
              assertThat(directories.getFirst()).doesNotExist();
              assertThat(Results.read(List.of(file)).suites().getFirst().samples()).hasSize(1);
            });

    Results results = new Runner(_ -> {}, file, 60).run(List.of(suite(1, 0, first, second)));

    assertThat(results.hasFailures()).isFalse();
    assertThat(Results.read(List.of(file))).isEqualTo(results);
  }
}
