package dev.trimaran.learn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A solution with edits, from {@code variants.txt}.
 *
 * @param step where it must fail, or {@code passes}
 */
record Variant(String className, int week, String step, String rule, String title, String source) {

  private static final Pattern TOKEN = Pattern.compile("\\.\\.\\.|\\w+|\\S");

  /** Whether this is a correct Raft, which takes seconds to pass the steps of all four weeks. */
  boolean isUnusualRaft() {
    return week == 4 && step.equals("passes");
  }

  /** The reference solution of a week, in another package. */
  static String solution(int week, String packageName) throws IOException {
    String name = Course.week(week).exercise();
    return Files.readString(Path.of("src/test/java/dev/trimaran/learn/solutions", name + ".java"))
        .replace("package dev.trimaran.learn.solutions;", "package " + packageName + ";")
        .replace("import org.jspecify.annotations.Nullable;", "")
        .replace("@Nullable ", "");
  }

  static List<Variant> all() throws IOException {
    String[] blocks =
        Files.readString(Path.of("src/test/resources/variants.txt")).split("\n== ", -1);
    List<Variant> all = new ArrayList<>();
    for (int i = 1; i < blocks.length; i++) {
      String[] edits = blocks[i].split("\n- ", -1);
      String[] head = edits[0].split(" *\\| *", -1);
      int week = Integer.parseInt(head[0]);
      String source = solution(week, "variant" + i);
      for (int edit = 1; edit < edits.length; edit++) {
        String[] parts = edits[edit].split("\n\\+", 2);
        source = edited(source, parts[0], parts[1].replace("\n+", "\n"));
      }
      String name = "variant" + i + "." + Course.week(week).exercise();
      all.add(new Variant(name, week, head[1], head[2], head[3], source));
    }
    return all;
  }

  /** Replaces the first occurrence of this text, ignoring differences in whitespace. */
  static String edited(String source, String text, String replacement) {
    String pattern =
        TOKEN
            .matcher(text)
            .results()
            .map(token -> token.group().equals("...") ? ".*?" : Pattern.quote(token.group()))
            .collect(Collectors.joining("\\s*"));
    Matcher found = Pattern.compile(pattern, Pattern.DOTALL).matcher(source);
    assertThat(found.find()).as("the solution has %s", text).isTrue();
    return source.substring(0, found.start()) + replacement + source.substring(found.end());
  }
}
