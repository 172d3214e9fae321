package dev.trimaran.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The index of the manual stays complete. The course has its own index. */
class ManualTest {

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
}
