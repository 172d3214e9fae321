package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.solutions.MyRaft;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure names the learner's mistake, and a passing run can be viewed. */
@Tag("slow")
class DiagnosisTest {

  @TempDir Path scratch;

  private URLClassLoader compile(String name, String source) throws IOException {
    Files.createDirectories(scratch.resolve("lab"));
    Files.writeString(scratch.resolve("lab/" + name + ".java"), source);
    return Compilation.compile(scratch, scratch.resolve("classes"), List.of("lab." + name));
  }

  private Verdict grade(Step step, String name, String source) throws Exception {
    try (URLClassLoader loader = compile(name, source)) {
      return Grader.grade(step, loader.loadClass("lab." + name), OptionalLong.empty());
    }
  }

  private static String report(Verdict verdict) {
    return verdict instanceof Verdict.Failed failed
        ? String.join("\n", failed.explain(false))
        : "passes";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          timer | node.electionTicks() + ...; | 150 + node.random(150)); | takes ticks, not milliseconds
          split-vote | + node.random(node.electionTicks()) | + 0 | has the same length
          count | >= node.majority() | > node.peers().size() / 2 | 2 of 4 votes: expected CANDIDATE
          commit | copies >= node.majority() | copies > node.majority() | commits too late
          check | prev > log.lastIndex() | false | termAt() threw IllegalArgumentException
          stand | term++; | term = leader.value(); | your code threw NullPointerException
          """)
  void theDiagnosisIdentifiesARaftMistake(
      String step, String text, String replacement, String expected) throws Exception {
    String source = Variant.edited(Variant.solution(4, "lab"), text, replacement);
    assertThat(report(grade(Lab.step(Course.week(4), step), "MyRaft", source))).contains(expected);
  }

  /** Each of these solutions fails a check that was written with another mistake in mind. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | split-vote | node.self()); resetTimer(); | node.self()); | without starting another election
          1 | count | votes.add(voter); | if (!votes.add(voter)) role = Role.FOLLOWER; | left its election
          1 | heartbeat | CANDIDATE; leader = null; | CANDIDATE; leader = node.self(); | has not won
          1 | heartbeat | node.electionTicks() + ...; | 1 + node.random(4)); | fewer than electionTicks()
          1 | heartbeat | (role == Role.LEADER) { return; | (leader != null) { return; | is not a candidate
          2 | remember | free && upToDate | free && term != 3 | rejected a candidate
          3 | commit | advanceCommit(); if ( | if (match == 0) advanceCommit(); if ( | arrived out of order
          5 | virtual | equals(name) | equals(name) ^ token.position() == 30 | next remaining virtual node
          7 | merge | put(rumour.member(), rumour); | size(); | the belief is not that rumour
          8 | repair | write(node, key, newest); | write(node, key, newest); put(key, newest); | more writes
          9 | expect | Conflict(revision) | Conflict(expected) | The Conflict does not have
          12 | catch-up | page.isEmpty() | page.size() < 3 | did not reach the last event
          """)
  void theDiagnosisClaimsOnlyWhatTheCheckObserved(
      int number, String step, String text, String replacement, String observed) throws Exception {
    Week week = Course.week(number);
    String source = Variant.edited(Variant.solution(number, "lab"), text, replacement);
    assertThat(report(grade(Lab.step(week, step), week.exercise(), source)).lines())
        .filteredOn(line -> line.startsWith("Mistake: "))
        .singleElement(STRING)
        .contains(observed);
  }

  @Test
  void thereIsNoDiagnosisWhileAnEarlierStepFails() throws IOException {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    assertThat(Main.run(out, out, "init", "1", scratch.toString())).isZero();
    // The skeleton never becomes a candidate, which the step "count" takes for granted.
    assertThat(Main.run(out, out, "check", "--dir", scratch.toString(), "--step", "count")).isOne();
    assertThat(text.toString()).contains("step stand fails too").doesNotContain("Mistake:");
  }

  @Test
  void comparingNodeIdsByIdentityFailsInWeekOne() throws Exception {
    String source = Variant.edited(Variant.solution(1, "lab"), ".equals(from)", " == from");
    assertThat(report(grade(Lab.step(Course.week(1), "vote"), "MyRaft", source)))
        .contains("rejected a repeated request");
  }

  @Test
  void theTraceShowsAVoteThatWasNotSaved() throws Exception {
    String source =
        Variant.edited(Variant.solution(1, "lab"), "votedFor.equals(from)", "true")
            .replaceAll("node\\.save\\(.*", "");
    assertThat(report(grade(Lab.step(Course.week(1), "split-vote"), "MyRaft", source)))
        .contains("=> candidate, term 1, voted n3")
        .endsWith("VoteReply(term 1, yes)  => candidate, term 1, voted n1");
  }

  @Test
  void junitRunsTheSelectedSeedExactlyOnce() throws Exception {
    String source =
        Variant.edited(
            Variant.solution(9, "lab"),
            "this.journal = journal;",
            """
            System.setProperty("lab.runs", System.getProperty("lab.runs", "") + "x");
            this.journal = java.util.Objects.requireNonNull(null);
            """);
    System.setProperty("lab.seed", "17");
    try (URLClassLoader loader = compile("MyStore", source)) {
      Class<?> solution = loader.loadClass("lab.MyStore");
      assertThatThrownBy(() -> Lab.check(9, "power-failures", solution))
          .hasMessageContainingAll("Seed 17: ", "-Dlab.seed=17");
      assertThat(System.getProperty("lab.runs")).isEqualTo("x");
    } finally {
      System.clearProperty("lab.seed");
      System.clearProperty("lab.runs");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          own.add(1); return own.subList(0, 1);                    | live view
          own.add(1); for (int i : own) own.add(i); return own;    | while your code was iterating
          return null;                                             | could not use a value
          SHARED.add(1); return null;                              | static field Source.SHARED
          SHARED.add(1); return List.of(1);                        | passes
          """)
  void anExceptionIsExplained(String body, String expected) throws Exception {
    String source =
        """
        package lab;
        import java.util.*;
        public class Source implements java.util.function.Supplier<Object> {
          static final List<Integer> SHARED = new ArrayList<>();
          final List<Integer> own = new ArrayList<>();
          public Object get() { BODY }
        }
        """
            .replace("BODY", body);
    Step step =
        Step.example(
            "read",
            "returns a list",
            attempt -> {
              Supplier<?> solution = attempt.create(Supplier.class);
              List<?> first = (List<?>) solution.get();
              assertThat(List.copyOf((List<?>) solution.get())).isNotEmpty();
              assertThat(first.size()).isPositive();
            });
    assertThat(report(grade(step, "Source", source))).contains(expected);
  }

  @Test
  void aPassingSeedIsRecorded() {
    Grader.Recording run =
        Grader.record(Lab.step(Course.week(4), "mixed"), MyRaft.class, OptionalLong.of(7));
    assertThat(run.verdict()).isEqualTo(new Verdict.Passed("1 seed"));
    assertThat(run.story().trace()).anyMatch(line -> line.contains("\"role\":\"leader\""));
  }

  @Test
  void showOpensAPassingRunInTheViewer() throws IOException {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    assertThat(Main.run(out, out, "init", "1", scratch.toString())).isZero();
    Files.writeString(scratch.resolve("src/main/java/lab/MyRaft.java"), Variant.solution(1, "lab"));
    String launcher = System.getProperty("trimaran.launcher", "trimaran");
    System.setProperty("trimaran.launcher", "echo");
    try {
      assertThat(
              Main.run(
                  out, out, "check", "--dir", scratch.toString(), "--step", "split-vote", "--show"))
          .isZero();
    } finally {
      System.setProperty("trimaran.launcher", launcher);
    }
    Path trace = scratch.resolve("target/learn/run.ndjson");
    assertThat(text.toString().lines()).contains("trace open " + trace);
    assertThat(trace).content().contains("\"role\":\"leader\"", "\"line\":1");
  }
}
