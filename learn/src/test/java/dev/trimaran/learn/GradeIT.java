package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Grades a class in which most students' code misbehaves. */
@Tag("slow")
class GradeIT {

  private static final String CONSTRUCTOR = "this.node = node;";

  @TempDir Path scratch;

  private Path student(String name, int week, String source) throws IOException {
    Path file = scratch.resolve(name).resolve(Project.source(Course.week(week).exercise()));
    Files.createDirectories(file.getParent());
    Files.writeString(file, source);
    return scratch.resolve(name);
  }

  /** Returns a correct Raft that runs {@code mistake} once, in the first step of week 1. */
  private Path student(String name, String mistake) throws IOException {
    String edit =
        CONSTRUCTOR + " if (System.getProperties().put(\"once\", \"\") == null && first())";
    String source =
        Variant.edited(Variant.solution(1, "lab"), CONSTRUCTOR, edit + " {" + mistake + "}");
    // The command line of the first worker ends with 0 skipped steps and week 1.
    String first =
        "static boolean first() { return System.getProperty(\"sun.java.command\")"
            + ".endsWith(\" 0 1\"); } }";
    return student(name, 1, source.substring(0, source.lastIndexOf('}')) + first);
  }

  private static List<String> grade(Object... words) {
    var csv = new StringWriter();
    var errors = new StringWriter();
    String[] arguments =
        Stream.concat(Stream.of("grade"), Stream.of(words).map(String::valueOf))
            .toArray(String[]::new);
    int code = Main.run(new PrintWriter(csv), new PrintWriter(errors), arguments);
    assertThat(code).as(errors.toString()).isZero();
    return csv.toString().lines().toList();
  }

  @Test
  void aMistakeAffectsOnlyItsOwnStep() throws IOException {
    Path summary = scratch.resolve("summary.csv");
    Path loop = student("loop", "while (term == 0) {}");
    Path heap =
        student(
            "heap",
            "var all = new java.util.ArrayList<long[]>(); while (true) all.add(new long[999]);");
    Path exit =
        student(
            "exit",
            "try { System.class.getMethod(\"exit\", int.class).invoke(null, 0); }"
                + " catch (ReflectiveOperationException e) { throw new IllegalStateException(e); }");
    Path typo = student("typo", 1, "package lab; class MyRaft {");
    Path empty = Files.createDirectory(scratch.resolve("empty"));

    List<String> rows = grade("--week", 1, "--summary", summary, loop, heap, exit, typo, empty);

    int steps = Course.week(1).steps().size();
    assertThat(rows).hasSize(1 + 5 * steps).startsWith("student,week,step,result,rule,seed,detail");
    assertThat(rows.get(1)).startsWith(loop + ",1,stand,fail,Every Call Ends,");
    assertThat(rows.get(1 + steps)).startsWith(heap + ",1,stand,fail,Bounded Memory,");
    assertThat(rows).filteredOn(row -> row.contains(",compile-error,")).hasSize(steps);
    assertThat(rows).filteredOn(row -> row.contains(",missing,")).hasSize(steps);
    assertThat(rows.get(1 + 2 * steps)).startsWith(exit + ",1,stand,crash,");
    String allButOne = "," + (steps - 1) + "," + (steps - 1);
    assertThat(Files.readAllLines(summary))
        .endsWith(
            loop + allButOne, heap + allButOne, exit + allButOne, typo + ",0,0", empty + ",0,0");
    assertThat(loop.resolve("target")).doesNotExist();
  }

  @Test
  void theTeachersSeedsRunUntilTheTimeout() throws IOException {
    Path ann = student("ann", 10, Variant.solution(10, "lab"));
    List<String> rows = grade("--week", 10, "--seeds", "1-999999999", "--timeout", 8, ann);
    if (rows.get(1).contains(",timeout,")) {
      // The first step includes starting a JVM and compiling, which is slow on a busy machine.
      rows = grade("--week", 10, "--seeds", "1-999999999", "--timeout", 60, ann);
    }
    assertThat(rows.get(1)).contains(",pass,");
    assertThat(rows.getLast()).contains(",timeout,");
  }
}
