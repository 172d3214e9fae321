package dev.trimaran.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The manual stays short, and its index stays complete. The course has its own index. */
class ManualTest {
  private static final int MAX_LINES = 6_500;

  /** The text of each page, by its path below {@code docs}. */
  private static final Map<String, String> pages = new TreeMap<>();

  @BeforeAll
  static void read() throws IOException {
    Path docs = SourceTree.root().resolve("docs");
    try (var files = Files.walk(docs)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".md")).toList()) {
        pages.put(docs.relativize(file).toString().replace('\\', '/'), Files.readString(file));
      }
    }
    pages.keySet().removeIf(page -> page.startsWith("learn/"));
    assertThat(pages).hasSizeGreaterThan(30);
  }

  @Test
  void theIndexLinksToEveryOtherPage() {
    String index = pages.getOrDefault("README.md", "");
    assertThat(pages.keySet())
        .filteredOn(page -> !index.contains("](" + page + ")"))
        .containsExactly("README.md");
  }

  @Test
  void theHandwrittenPagesFitIntoTheLimit() {
    assertThat(countedLines("a.md", "one\n\nthree\n")).isEqualTo(3);
    assertThat(
            pages.entrySet().stream()
                .mapToLong(page -> countedLines(page.getKey(), page.getValue()))
                .sum())
        .as("lines of the manual; move corner cases to Javadoc, help texts or error messages")
        .isLessThanOrEqualTo(MAX_LINES);
  }

  private static long countedLines(String page, String text) {
    return page.startsWith("internals/") || text.startsWith("<!-- Generated")
        ? 0
        : text.lines().count();
  }
}
