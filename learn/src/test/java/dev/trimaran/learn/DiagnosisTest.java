package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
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

  private Verdict grade(Step step, String name, String source) throws Exception {
    Files.createDirectories(scratch.resolve("lab"));
    Files.writeString(scratch.resolve("lab/" + name + ".java"), source);
    try (URLClassLoader loader =
        Compilation.compile(scratch, scratch.resolve("classes"), List.of("lab." + name))) {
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          own.add(1); return own.subList(0, 1);                    | live view
          own.add(1); for (int i : own) own.add(i); return own;    | while it was iterating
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
