package dev.trimaran.learn.mutation;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.grader.Gate;
import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Grades every mutant of every reference solution. {@link Site} has the mutation operators. A
 * mutant that passes all steps is a survivor, and must be listed in {@code
 * src/test/resources/survivors/CLASS.txt}. In that file, one or more lines with mutant identifiers
 * are followed by indented lines that say why those mutants are harmless. A line that starts with
 * {@code #} is a comment. The test fails for an unlisted survivor and for a stale entry.
 *
 * <p>The step, rule, diagnosis and message that killed each mutant are written to {@code
 * target/mutants/CLASS.txt}, for a review of the diagnoses. In an identifier, "jump" is the
 * conditional jump in the bytecode: in {@code if (a && b)}, "jump never taken" replaces {@code a}
 * with {@code true}, and "jump never taken #2" replaces {@code b}.
 *
 * <p>These system properties shorten a run:
 *
 * <ul>
 *   <li>{@code -Dmutate=MyRing,MyGossip} selects solutions.
 *   <li>{@code -Dmutate.rerun=survivors} skips the mutants that earlier runs killed, so it also
 *       resumes an interrupted run.
 *   <li>{@code -Dmutate.rerun=unlisted} also skips the listed survivors.
 *   <li>{@code -Dmutate.gate=STORIES} omits the random seeds, which take most of the time.
 * </ul>
 */
@Tag("mutants")
class MutationTest {

  private static final String RERUN = System.getProperty("mutate.rerun", "all");
  private static final Gate LAST_GATE = Gate.valueOf(System.getProperty("mutate.gate", "SEEDS"));

  private static Stream<Week> weeks() {
    return IntStream.rangeClosed(1, Course.LAST).mapToObj(Course::week);
  }

  @TestFactory
  Stream<DynamicTest> everySurvivingMutantIsListedAsHarmless() {
    assertThat(RERUN).as("mutate.rerun").isIn("all", "survivors", "unlisted");
    List<String> all = weeks().map(Week::exercise).distinct().toList();
    String[] selected = System.getProperty("mutate", String.join(",", all)).split(",", -1);
    assertThat(all).as("the reference solutions").contains(selected);
    return Stream.of(selected).map(name -> DynamicTest.dynamicTest(name, () -> mutate(name)));
  }

  private static void mutate(String name) throws IOException, ClassNotFoundException {
    var mutants = new Mutants(Class.forName("dev.trimaran.learn.solutions." + name));
    List<Step> steps =
        weeks()
            .filter(week -> week.exercise().equals(name))
            .flatMap(week -> week.steps().stream())
            .filter(step -> step.gate().compareTo(LAST_GATE) <= 0)
            .sorted(Comparator.comparing(Step::gate))
            .toList();
    assertThat(firstFailure(steps, mutants.original())).as("the reference solution").isEmpty();
    Set<String> listed = listedSurvivors(name);
    Path log = Files.createDirectories(Path.of("target/mutants")).resolve(name + ".txt");
    if (RERUN.equals("all") || !Files.exists(log)) {
      Files.writeString(log, "");
    }
    Set<String> killed = Set.copyOf(Files.readAllLines(log));
    List<String> survivors = new ArrayList<>();
    for (String id : mutants.ids()) {
      if (RERUN.equals("unlisted") && listed.contains(id) && !killed.contains(id)) {
        survivors.add(id);
      } else if (!killed.contains(id)) {
        Optional<String> failure = firstFailure(steps, mutants.mutant(id));
        if (failure.isPresent()) {
          Files.writeString(log, id + "\n    " + failure.get() + "\n", APPEND);
        } else {
          survivors.add(id);
          System.out.println((listed.contains(id) ? "listed:   " : "UNLISTED: ") + id);
        }
      }
    }
    int count = mutants.ids().size();
    System.out.printf(
        "%s: %d mutants, %d killed, %d survived%n",
        name, count, count - survivors.size(), survivors.size());
    List<String> stale = listed.stream().filter(id -> !survivors.contains(id)).toList();
    stale.forEach(id -> System.out.println("STALE:    " + id));
    assertThat(survivors.stream().filter(id -> !listed.contains(id)).count() + stale.size())
        .as("UNLISTED and STALE mutants, printed above; see survivors/%s.txt", name)
        .isZero();
  }

  private static Optional<String> firstFailure(List<Step> steps, Class<?> solution) {
    for (Step step : steps) {
      if (Grader.grade(step, solution, OptionalLong.empty()) instanceof Verdict.Failed failed) {
        String rule = step.name() + ", " + failed.rule().name();
        return Optional.of(rule + ": " + failed.rule().mistake() + " | " + failed.detail());
      }
    }
    return Optional.empty();
  }

  private static Set<String> listedSurvivors(String name) throws IOException {
    Path file = Path.of("src/test/resources/survivors", name + ".txt");
    Set<String> listed = new LinkedHashSet<>();
    boolean explained = true;
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      if (line.isBlank()) {
        assertThat(explained).as("%s gives a reason for %s", file, listed).isTrue();
      } else if (!line.startsWith("#")) {
        explained = line.startsWith(" ");
        if (!explained) {
          listed.add(line);
        }
      }
    }
    assertThat(explained).as("%s ends with a reason", file).isTrue();
    return listed;
  }
}
