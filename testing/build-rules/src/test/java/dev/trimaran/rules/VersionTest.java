package dev.trimaran.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The build takes its version from {@code .mvn/maven.config}. Only the text that users copy repeats
 * the version, and must agree with that file.
 */
class VersionTest {

  private static final Pattern VERSION =
      Pattern.compile(
          "(?:<groupId>dev\\.trimaran</groupId>\\s*<artifactId>[\\w-]+</artifactId>\\s*<version>"
              + "|<trimaran\\.version>|dev\\.trimaran:[\\w-]+:|\\btrimaran[-:])(\\d+\\.\\d+\\.\\d+)");

  private static final Pattern COPIED_BY_USERS =
      Pattern.compile("README\\.md|(docs|examples|server/src/operating)/.*");

  @Test
  void onlyTextThatUsersCopyRepeatsTheVersion() throws IOException {
    Path root = SourceTree.root();
    String current =
        Files.readString(root.resolve(".mvn/maven.config"))
            .replaceAll("(?s).*-Drevision=(\\S+).*", "$1");
    List<String> found = new ArrayList<>();
    for (Path file : SourceTree.files()) {
      String name = root.relativize(file).toString().replace('\\', '/');
      if (name.matches(".*\\.(md|xml|kts|yaml)") && !name.startsWith("testing/samples/released/")) {
        found.addAll(violations(name, Files.readString(file), current));
      }
    }
    assertThat(found).isEmpty();
  }

  @Test
  void findsAnOutdatedAndARepeatedVersion() {
    String text = "dev.trimaran:trimaran-client:1.1.0 and the image trimaran:1.2.0";
    assertThat(violations("docs/a.md", text, "1.2.0"))
        .containsExactly("docs/a.md: replace 1.1.0 with 1.2.0");
    assertThat(violations("pom.xml", "<trimaran.version>1.2.0<", "1.2.0"))
        .containsExactly("pom.xml: replace 1.2.0 with ${revision}");
  }

  private static List<String> violations(String file, String text, String current) {
    String expected = COPIED_BY_USERS.matcher(file).matches() ? current : "${revision}";
    return VERSION
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .filter(version -> !version.equals(expected))
        .map(version -> file + ": replace " + version + " with " + expected)
        .toList();
  }
}
