package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.grader.Gate;
import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The optional exercises. {@link GraderTest} checks the verdicts for their wrong solutions. */
class OptionalExercisesTest {

  @TempDir Path directory;

  private static void checkReference(int week, boolean seeds) throws ClassNotFoundException {
    Class<?> solution =
        Class.forName("dev.trimaran.learn.solutions." + Course.week(week).exercise());
    List<Step> steps =
        Course.week(week).steps().stream()
            .filter(step -> (step.gate() == Gate.SEEDS) == seeds)
            .toList();
    assertThat(steps).isNotEmpty();
    steps.forEach(step -> Lab.check(week, step.name(), solution));
  }

  @ParameterizedTest
  @ValueSource(ints = {13, 14, 15, 16})
  @Tag("slow")
  void theReferencePassesTheExamplesAndStories(int week) throws ClassNotFoundException {
    checkReference(week, false);
  }

  @ParameterizedTest
  @ValueSource(ints = {13, 14, 15, 16})
  @Tag("slow")
  void theReferencePassesTheSeeds(int week) throws ClassNotFoundException {
    checkReference(week, true);
  }

  @ParameterizedTest
  @ValueSource(ints = {13, 14, 15, 16})
  @Tag("slow")
  void theSkeletonCompilesAndFailsTheFirstStep(int week) throws Exception {
    Project.init(directory, Course.week(4));
    Project project = Project.init(directory, Course.week(week));
    Step first = Course.week(week).steps().getFirst();
    assertThat(grade(project.sources(), "lab." + Course.week(week).exercise(), first))
        .isInstanceOf(Verdict.Failed.class);
  }

  /** The adapter's own parts are correct solutions with a different design. */
  @ParameterizedTest
  @CsvSource({"13, BatchedReads", "15, SnapshotRules"})
  @Tag("variants")
  void theBuiltInPartPasses(int week, String name) throws Exception {
    String source =
        Files.readString(Path.of("src/main/java/dev/trimaran/learn/adapter", name + ".java"))
            .replace("package dev.trimaran.learn.adapter;", "package lab;")
            .replace("final class " + name, "public final class " + name)
            .replace("  " + name + "(", "  public " + name + "(");
    Files.writeString(
        Files.createDirectory(directory.resolve("lab")).resolve(name + ".java"), source);
    for (Step step : Course.week(week).steps()) {
      assertThat(grade(directory, "lab." + name, step)).isInstanceOf(Verdict.Passed.class);
    }
  }

  /** The examples find these mistakes first. The clusters must find them too. */
  @ParameterizedTest
  @CsvSource({
    "serves a read at once, deposed, Fresh Reads",
    "serves a read at once, read-faults, Fresh Reads",
    "executes every retry, lost-reply, Exactly Once",
    "executes every retry, retry-faults, Exactly Once",
    "leaves the sessions out of the snapshot, lost-reply, Sessions in Snapshots",
    "leaves the sessions out of the snapshot, retry-faults, Exactly Once",
    "never sends a snapshot, far-behind, Followers Catch Up",
    "never sends a snapshot, snapshot-faults, Followers Catch Up",
    "switches the voters in one step, split, Overlapping Quorums",
    "ignores the outgoing voters, split, Overlapping Quorums"
  })
  @Tag("variants")
  void clusterSimulationsDetectWrongSolutionsWithoutTheExamples(
      String title, String step, String rule) throws Exception {
    Variant variant =
        Variant.all().stream().filter(each -> each.title().equals(title)).findFirst().orElseThrow();
    Path file = directory.resolve(variant.className().replace('.', '/') + ".java");
    Files.createDirectories(file.getParent());
    Files.writeString(file, variant.source());
    assertThat(grade(directory, variant.className(), Lab.step(Course.week(variant.week()), step)))
        .isInstanceOfSatisfying(
            Verdict.Failed.class,
            failed -> assertThat(failed.rule().name()).as(failed.detail()).isEqualTo(rule));
  }

  private Verdict grade(Path sources, String name, Step step) throws Exception {
    try (URLClassLoader loader =
        Compilation.compile(sources, directory.resolve("classes"), List.of(name))) {
      return Grader.grade(step, loader.loadClass(name), OptionalLong.empty());
    }
  }
}
