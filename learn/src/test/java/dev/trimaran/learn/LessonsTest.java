package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keeps the traces and code samples of the lessons in {@code docs/learn} true. A comment on the
 * line before a code block says where the block comes from:
 *
 * <ul>
 *   <li>{@code <!-- trace: WEEK STEP VARIANT -->} before a {@code text} block: the grader's output
 *       for that step. VARIANT is the title of a wrong solution in {@code variants.txt}, or {@code
 *       reference} for the trace of a passing run. {@code full-trace} does not shorten the trace.
 *   <li>{@code <!-- code: CLASS -->} before a {@code java} block: each line occurs in that
 *       reference solution. Whitespace, comments and lines that start with "..." are ignored.
 * </ul>
 *
 * <p>{@code -Dlessons.rewrite=true} fills the trace blocks instead of comparing them. {@code
 * -Dlesson=week-03,week-04} selects pages.
 */
@Tag("slow")
class LessonsTest {

  private static final Path PAGES = Path.of("../docs/learn");
  private static final int MIN_WORDS = 1200;
  private static final int MAX_WORDS = 2000;

  private static final Pattern MARKER = Pattern.compile("<!--\\s*(full-trace|trace|code)\\s*:");
  private static final Pattern TRACE =
      Pattern.compile(
          "<!-- (full-trace|trace): (\\d+) (\\S+) ([^\\n]+?) -->\\n+```text\\n(.*?)^```$",
          Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern CODE =
      Pattern.compile(
          "<!-- code: (\\w+) -->\\n+```java\\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);

  @TempDir Path scratch;

  @TestFactory
  Stream<DynamicTest> eachPageIsUpToDate() throws IOException {
    List<String> selected = List.of(System.getProperty("lesson", "").split(",", -1));
    List<Path> pages;
    try (Stream<Path> files = Files.list(PAGES)) {
      pages =
          files
              .filter(file -> name(file).endsWith(".md"))
              .filter(file -> selected.stream().anyMatch(name(file)::startsWith))
              .sorted()
              .toList();
    }
    assertThat(pages).as("pages that match %s", selected).isNotEmpty();
    return pages.stream().map(page -> DynamicTest.dynamicTest(name(page), () -> check(page)));
  }

  private static String name(Path page) {
    return page.getFileName().toString();
  }

  private void check(Path page) throws Exception {
    String text = Files.readString(page);
    List<MatchResult> traces = TRACE.matcher(text).results().toList();
    List<MatchResult> samples = CODE.matcher(text).results().toList();
    long words = proseWords(text);
    System.out.println(name(page) + ": " + words + " words of prose");
    assertThat(MARKER.matcher(text).results())
        .as("%s: each marker must be well formed and precede its code block", name(page))
        .hasSize(traces.size() + samples.size());

    boolean rewrite = Boolean.getBoolean("lessons.rewrite");
    var rewritten = new StringBuilder(text);
    for (MatchResult block : traces.reversed()) {
      String actual = trace(block);
      rewritten.replace(block.start(5), block.end(5), actual);
      if (!rewrite) {
        assertThat(block.group(5))
            .as("%s, step %s: update it with -Dlessons.rewrite=true", name(page), block.group(3))
            .isEqualTo(actual);
      }
    }
    if (!text.contentEquals(rewritten)) {
      Files.writeString(page, rewritten);
    }
    for (MatchResult sample : samples) {
      checkSample(page, sample.group(1), sample.group(2));
    }
    if (isLesson(page)) {
      assertThat(words)
          .as("words of prose in %s", name(page))
          .isBetween((long) MIN_WORDS, (long) MAX_WORDS);
    }
  }

  private static boolean isLesson(Path page) {
    return !List.of("README.md", "teachers.md").contains(name(page));
  }

  /** Counts the words outside code blocks, tables, HTML tags and link targets. */
  private static long proseWords(String page) {
    String prose =
        page.replaceAll("(?ms)^ *```.*?^ *```$", "")
            .replaceAll("(?m)^ *\\|.*$", "")
            .replaceAll("(?s)<!--.*?-->|</?(details|summary)>", " ")
            .replaceAll("\\]\\([^)]*\\)", "]");
    return Pattern.compile("\\S*[\\p{L}\\p{N}]\\S*").matcher(prose).results().count();
  }

  private static void checkSample(Path page, String className, String sample) throws IOException {
    Path file = Path.of("src/test/java/dev/trimaran/learn/solutions", className + ".java");
    String solution = compact(Files.readString(file));
    assertThat(sample.lines())
        .filteredOn(line -> !line.strip().startsWith("...") && !solution.contains(compact(line)))
        .as("lines of %s that are not in the reference solution %s", name(page), className)
        .isEmpty();
  }

  private static String compact(String code) {
    return code.replaceAll("//.*|@Nullable|\\s", "");
  }

  private String trace(MatchResult block) throws Exception {
    boolean full = block.group(1).equals("full-trace");
    int week = Integer.parseInt(block.group(2));
    Step step = Lab.step(Course.week(week), block.group(3));
    String title = block.group(4);
    List<String> lines =
        title.equals("reference") ? passing(week, step, full) : failing(week, step, title, full);
    return lines.stream().map(line -> line.stripTrailing() + "\n").collect(Collectors.joining());
  }

  private static List<String> passing(int week, Step step, boolean full) throws Exception {
    List<String> lines = new ArrayList<>();
    Step.Check recorded =
        attempt -> {
          step.check().run(attempt);
          int max = full ? Integer.MAX_VALUE : Verdict.Failed.MAX_SHORT_TRACE_LINES;
          lines.addAll(attempt.story().shortened(max));
        };
    Class<?> solution =
        Class.forName("dev.trimaran.learn.solutions." + Course.week(week).exercise());
    assertThat(Grader.grade(Step.story(step.name(), "", recorded), solution, OptionalLong.empty()))
        .isInstanceOf(Verdict.Passed.class);
    assertThat(lines).as("the trace of a passing run of %s", step.name()).isNotEmpty();
    return lines;
  }

  private List<String> failing(int week, Step step, String title, boolean full) throws Exception {
    Variant variant =
        Variant.all().stream()
            .filter(candidate -> candidate.title().equals(title))
            .min(Comparator.comparingInt(candidate -> Math.abs(candidate.week() - week)))
            .orElseThrow(() -> new AssertionError("variants.txt has no variant '" + title + "'"));
    Path file = scratch.resolve(variant.className().replace('.', '/') + ".java");
    Files.createDirectories(file.getParent());
    Files.writeString(file, variant.source());
    try (URLClassLoader loader =
        Compilation.compile(scratch, scratch.resolve("classes"), List.of(variant.className()))) {
      Verdict verdict =
          Grader.grade(step, loader.loadClass(variant.className()), OptionalLong.empty());
      assertThat(verdict)
          .as("'%s' in step %s", title, step.name())
          .isInstanceOf(Verdict.Failed.class);
      return ((Verdict.Failed) verdict).explain(full);
    }
  }
}
