package dev.trimaran.server.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The versions in {@code docs/reference/formats.md} are those in the code. */
class FormatsPageTest {

  private static final Path ROOT = Path.of("..");
  private static final Pattern ROW =
      Pattern.compile("\\| (\\d+) \\| `([\\w.]+)\\.(\\w+)\\.([A-Z_]+)` \\|");

  @Test
  void documentedFormatVersionsMatchTheCode() throws IOException {
    List<String> page = new ArrayList<>();
    List<String> code = new ArrayList<>();
    Matcher row = ROW.matcher(Files.readString(ROOT.resolve("docs/reference/formats.md")));
    while (row.find()) {
      String constant = row.group(2) + "." + row.group(3) + "." + row.group(4);
      page.add(constant + " = " + row.group(1));
      code.add(constant + " = " + value(source(row.group(2), row.group(3)), row.group(4)));
    }
    assertThat(page).hasSizeGreaterThan(15).isEqualTo(code);
  }

  private static String source(String within, String type) throws IOException {
    Path file =
        Path.of("src/main/java/dev/trimaran", within.replace('.', '/')).resolve(type + ".java");
    try (Stream<Path> modules = Files.walk(ROOT, 2)) {
      Path found =
          modules.map(module -> module.resolve(file)).filter(Files::exists).findAny().orElseThrow();
      return Files.readString(found);
    }
  }

  private static String value(String source, String constant) {
    Matcher declared = Pattern.compile("\\b" + constant + " = (\\w+);").matcher(source);
    return declared.find() ? declared.group(1) : "nothing";
  }
}
