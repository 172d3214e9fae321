package dev.trimaran.events.examples.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks the size of the smallest bank example, and that the manual shows its current code. */
class SmallestBankLinesTest {

  private static final int LINES = 60;

  @Test
  void domainWiringAndTestFitOnOneScreen() throws Exception {
    String source =
        Files.readString(
            Path.of("src/test/java/dev/trimaran/events/examples/bank/SmallestBankTest.java"));
    assertThat(source.lines()).hasSizeLessThanOrEqualTo(LINES);
    assertThat(Files.readString(Path.of("../../docs/events/toolkit.md"))).contains(source);
  }
}
