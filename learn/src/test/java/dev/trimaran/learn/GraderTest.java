package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.grader.Gate;
import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unusual solutions pass, and each wrong solution fails at the step that is meant to find it. */
@Tag("variants")
class GraderTest {

  private static final List<Variant> VARIANTS = new ArrayList<>();

  @SuppressWarnings("NullAway.Init")
  private static URLClassLoader loader;

  @BeforeAll
  static void compile(@TempDir Path directory) throws IOException {
    VARIANTS.addAll(Variant.all());
    for (Variant variant : VARIANTS) {
      Path file = directory.resolve(variant.className().replace('.', '/') + ".java");
      Files.createDirectories(file.getParent());
      Files.writeString(file, variant.source());
    }
    List<String> names = VARIANTS.stream().map(Variant::className).toList();
    loader = Compilation.compile(directory, directory.resolve("classes"), names);
  }

  @AfterAll
  static void close() throws IOException {
    loader.close();
  }

  @TestFactory
  Stream<DynamicTest> eachSolutionVariantGetsItsExpectedVerdict() {
    return judged(variant -> !variant.isUnusualRaft());
  }

  @TestFactory
  Stream<DynamicTest> unusualButCorrectRaftSolutionsPass() {
    return judged(Variant::isUnusualRaft);
  }

  private static Stream<DynamicTest> judged(Predicate<Variant> which) {
    assertThat(VARIANTS).anyMatch(which);
    return VARIANTS.stream()
        .filter(which)
        .map(variant -> DynamicTest.dynamicTest(variant.title(), () -> judge(variant)));
  }

  private static void judge(Variant variant) throws ClassNotFoundException {
    Class<?> solution = loader.loadClass(variant.className());
    for (Step step : Course.steps(Course.week(variant.week()))) {
      if (Grader.grade(step, solution, OptionalLong.empty()) instanceof Verdict.Failed failed) {
        assertThat(step.name() + ", " + failed.rule().name())
            .as("%s%n%s", variant.title(), String.join("\n", failed.explain(false)))
            .isEqualTo(variant.step() + ", " + variant.rule());
        if (failed.seed().isPresent()) {
          assertThat(Grader.grade(step, solution, failed.seed()))
              .as("the replay")
              .isInstanceOfSatisfying(
                  Verdict.Failed.class,
                  again -> assertThat(again.explain(true)).isEqualTo(failed.explain(true)));
        }
        return;
      }
    }
    assertThat(variant.step()).as("%s, and all steps pass", variant.title()).isEqualTo("passes");
  }

  /** The examples normally detect these mistakes first. Random faults must also detect them. */
  @ParameterizedTest
  @CsvSource({
    "votes for everybody, One Vote",
    "counts a repeated vote twice, Majority Vote",
    "counts votes of an earlier term, Majority Vote",
    "forgets its vote when it hears the leader, One Vote",
    "starts without its vote, One Vote",
    "asks for votes before it saves, Durable Before Sent",
    "compares only the lengths of logs, Election Restriction",
    "does not compare prevLogTerm, Log Matching",
    "truncates at an entry that matches, No Exception",
    "commits an old entry by its copies, Commit in Own Term",
    "never goes back after a refusal, Commands Are Committed"
  })
  void randomFaultsDetectWrongSolutionsWithoutTheExamples(String title, String rule)
      throws ClassNotFoundException {
    Variant wrong =
        VARIANTS.stream().filter(v -> v.title().equals(title)).findFirst().orElseThrow();
    Step step =
        Course.week(4).steps().stream()
            .filter(s -> s.gate() == Gate.SEEDS)
            .findFirst()
            .orElseThrow();
    Verdict verdict = Grader.grade(step, loader.loadClass(wrong.className()), OptionalLong.empty());
    assertThat(verdict).isInstanceOf(Verdict.Failed.class);
    assertThat(((Verdict.Failed) verdict).rule().name()).isEqualTo(rule);
    List<String> text = ((Verdict.Failed) verdict).explain(false);
    assertThat(text).filteredOn(line -> line.contains(" ms  ")).hasSizeBetween(1, 15);
  }

  @Test
  void eachRaftLabHasTwelveWrongSolutions() {
    for (List<Integer> lab : List.of(List.of(1, 2), List.of(3, 4))) {
      assertThat(VARIANTS)
          .filteredOn(variant -> lab.contains(variant.week()) && !variant.step().equals("passes"))
          .hasSizeGreaterThanOrEqualTo(12);
    }
  }
}
