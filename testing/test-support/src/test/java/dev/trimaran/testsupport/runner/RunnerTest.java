package dev.trimaran.testsupport.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunnerTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource({
    "--slow, readsASeed, 0, 1 passed",
    "--slow, timesOut, 1, FAILED Sample#timesOut",
    "--slow, timesOut throwsAnException, 1, 2 failed",
    "--slow, skips, 1, a test must not be skipped",
    "--seeded, readsASeed throwsAnException, 0, 1 passed",
    "--seeded, ignoresTheSeed, 1, takes no seed"
  })
  void timeoutsSkipsAndIgnoredSeedsAreFailures(
      String suite, String methods, int status, String printed) {
    assertThat(run(suite, methods.split(" "))).isEqualTo(status);
    assertThat(output.toString(UTF_8)).contains(printed);
  }

  @Test
  void rejectsAnUnknownTestOrSuite() {
    assertThatThrownBy(() -> run("RunnerTest$Sample#readsASeed,Missing", "readsASeed"))
        .hasMessage("the module has no test [Missing]");
    assertThatThrownBy(() -> run("--slow=3/2")).hasMessageContaining("is not a suite");
  }

  @ParameterizedTest
  @CsvSource({
    "ATest, seeded, quick",
    "ATest, soak, quick",
    "BTest, slow, slow",
    "CTest, jdk, quick",
    "AnIT, seeded, slow",
    "UnknownToSurefire, seeded, slow",
    "AnIT, older-releases, older-releases",
    "ATest, variants, variants",
    "AnIT, mutants, mutants"
  })
  void aTestIsInOnePartOfOneSuite(String name, String tag, String expected) {
    for (String suite : Set.of("quick", "slow", "older-releases", "variants", "mutants")) {
      assertThat(IntStream.rangeClosed(1, 3))
          .map(part -> Selection.parse("--" + suite + "=" + part + "/3"))
          .filteredOn(selection -> selection.selects(name, "method", Set.of(tag)))
          .hasSize(suite.equals(expected) ? 1 : 0);
    }
  }

  private int run(String selection, String... methods) {
    return Main.run(
        Arrays.stream(methods).map(method -> selectMethod(Sample.class, method)).toList(),
        Selection.parse(selection),
        new PrintStream(output, true, UTF_8));
  }

  static class Sample {

    // The long form hides this module from CI's search for modules with seeded tests.
    @Test
    @Tag(value = "seeded")
    void readsASeed() {
      assertThat(Seeds.range(1)).isNotEmpty();
    }

    @Test
    @Tag(value = "seeded")
    void ignoresTheSeed() {}

    @Test
    void skips() {
      Assumptions.abort("a program is missing");
    }

    @Test
    void timesOut() {
      Await.that("never").atMost(Duration.ofMillis(10)).until(() -> false);
    }

    @Test
    void throwsAnException() {
      throw new IllegalStateException("timed out");
    }
  }
}
