package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.hunt.Hunts;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The subcommands, as a learner uses them. */
@Tag("slow")
class CommandsTest {

  private record Result(int code, String text) {}

  @TempDir Path scratch;

  private static Result learn(Object... words) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    int code = Main.run(out, out, Stream.of(words).map(String::valueOf).toArray(String[]::new));
    return new Result(code, text.toString());
  }

  private static String expect(int code, Object... words) {
    Result result = learn(words);
    assertThat(result.code()).as(result.text()).isEqualTo(code);
    return result.text();
  }

  private Path source(int week) {
    return scratch.resolve(Project.source(Course.week(week).exercise()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 7, 8, 9, 10, 11, 12})
  void aSkeletonCompilesAndFailsItsFirstStep(int week) {
    expect(0, "init", week, scratch);
    assertThat(expect(1, "check", "--dir", scratch))
        .containsPattern("FAIL +examples +" + Lab.steps(week).getFirst())
        .doesNotContain("  ok ", "No Exception");
  }

  @Test
  void hintsComeOneAtATime() {
    expect(0, "init", 1, scratch);
    assertThat(expect(0, "hint", "--dir", scratch)).contains("No step has failed");
    assertThat(expect(1, "check", "--dir", scratch)).contains("trace open");
    assertThat(scratch.resolve("target/learn/failure.ndjson")).content().contains("\"state\"");
    assertThat(expect(0, "hint", "--dir", scratch)).contains("1 of 3").doesNotContain("2 of 3");
    expect(0, "hint", "--dir", scratch);
    assertThat(expect(0, "hint", "--dir", scratch)).contains("3 of 3  Read: Raft paper, figure 2");
    assertThat(expect(0, "status", "--dir", scratch)).contains("next step: stand");
  }

  @Test
  void theNextWeekKeepsTheCodeAndTheProgress() throws IOException {
    expect(0, "init", 5, scratch);
    Files.writeString(source(5), Variant.solution(5, "lab"));
    assertThat(expect(0, "check", "--dir", scratch)).contains("learn init 6");
    expect(0, "init", 6, scratch);
    assertThat(source(6)).hasContent(Variant.solution(5, "lab"));
    assertThat(expect(0, "status", "--dir", scratch.resolve("src"))).containsPattern("5 .* done");
  }

  @Test
  void printedOutputAppearsInTheTrace() throws IOException {
    expect(0, "init", 1, scratch);
    String talks = "System.out.println(\"I time out\");";
    Files.writeString(source(1), Variant.edited(Variant.solution(1, "lab"), "term++;", talks));
    assertThat(expect(1, "check", "--dir", scratch)).contains("your code printed: I time out");
  }

  @Test
  void usageErrorsProduceOneClearMessage() throws IOException {
    assertThat(expect(1, "check", "--dir", scratch)).contains("there is no exercise");
    assertThat(expect(2, "init", 17, scratch)).contains("the weeks are 1 to 12");
    Files.writeString(scratch.resolve("thesis.txt"), "mine");
    assertThat(expect(1, "init", 1, scratch)).contains("neither empty nor an exercise");
    Files.delete(scratch.resolve("thesis.txt"));
    expect(0, "init", 1, scratch);
    assertThat(expect(1, "check", "--dir", scratch, "--step", "fly")).contains("has no step fly");
    assertThat(expect(2, "check", "--dir", scratch, "--seed", 1)).contains("--seed needs --step");
    assertThat(expect(1, "finale", "--dir", scratch)).contains("init 4");
    Files.writeString(source(1), "package lab; class MyRaft {");
    assertThat(expect(1, "check", "--dir", scratch)).contains("does not compile", "MyRaft.java:1");
  }

  @Test
  void huntPrintsAPuzzleAndChecksTheAnswer() {
    Path trace = scratch.resolve("hunt.ndjson");
    assertThat(expect(0, "hunt", 1, "--trace", trace))
        .contains("Which rule")
        .doesNotContain("forgets");
    assertThat(trace).isNotEmptyFile();
    int line = Hunts.ALL.getFirst().play(1).finding().orElseThrow().line();
    assertThat(expect(1, "hunt", 1, "--rule", "a", "--line", line - 1)).contains("later");
    assertThat(expect(1, "hunt", 1, "--rule", "b", "--line", line)).contains("another rule");
    assertThat(expect(0, "hunt", 1, "--rule", "a", "--line", line))
        .contains("Right", "section 5.2");
    expect(2, "hunt", 1, "--rule", "z", "--line", line);
    expect(2, "hunt", 99);
  }
}
