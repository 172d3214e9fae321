package dev.trimaran.events.examples.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the manual runs its process manager as {@link ManualProcessTest} does. */
class ManualProcessRunTest {

  @ParameterizedTest
  @ValueSource(strings = {"new ManualClock"})
  void containsTheExampleOfThePage(String keyword) throws IOException {
    String page = Files.readString(Path.of("../../docs/events/toolkit.md"));
    String source =
        Files.readString(
            Path.of(
                "src/test/java/" + ManualProcessTest.class.getName().replace('.', '/') + ".java"));
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results())
        .filteredOn(example -> example.group(1).contains(keyword))
        .isNotEmpty()
        .allSatisfy(example -> assertThat(source).containsIgnoringWhitespaces(example.group(1)));
  }
}
