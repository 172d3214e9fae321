package dev.trimaran.raft.core.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every scenario and compares its trace with the expected trace. {@code
 * -Dscenarios.rewrite=true} regenerates the expected traces; review the diff afterward.
 */
class ScenarioTest {

  private static final Path FOLDER = Path.of("src/test/resources/scenarios");

  static Stream<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      List<Path> sorted = files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
      return sorted.stream();
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void eachScenarioProducesItsExpectedTrace(Path file) throws IOException {
    String expected = Files.readString(file);
    String actual = play(expected);
    if (Boolean.getBoolean("scenarios.rewrite")) {
      Files.writeString(file, actual);
    } else {
      assertThat(actual).isEqualTo(expected);
    }
  }

  /** Copies comments, blank lines and commands, and appends each command's trace to it. */
  private static String play(String scenario) {
    var player = new ScenarioPlayer(Set.of());
    var written = new StringBuilder();
    for (String line : scenario.lines().toList()) {
      if (line.isBlank() || line.startsWith("#")) {
        written.append(line).append('\n');
      } else if (line.startsWith("> ")) {
        written.append(line).append('\n');
        for (String happened : player.play(line.substring(2)).lines().toList()) {
          written.append("    ").append(happened).append('\n');
        }
      }
    }
    return written.toString();
  }
}
