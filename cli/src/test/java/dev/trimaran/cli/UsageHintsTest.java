package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.model.Arguments;
import java.util.List;
import org.junit.jupiter.api.Test;

class UsageHintsTest {

  @Test
  void appendReportsAMissingEventType() {
    Invocation.of("stream append order-1 {\"total\":1}")
        .assertFails(2, "append order-1 TYPE '{\"total\":1}'");
  }

  @Test
  void namesWithBracketsAreNotMistakenForJson() {
    assertThat(List.of("{user}:1", "{user}", "[draft]", "12")).noneMatch(Arguments::looksLikeJson);
  }

  @Test
  void heapFlagsAreRejectedWithTheCorrectCommand() {
    for (String flag : List.of("--memory 2g", "--heap-size=2gb", "-Xmx2g", "-- -Xmx2g")) {
      Invocation.of("up " + flag).assertFails(2, "TRIMARAN_JAVA_OPTS=-Xmx2g trimaran up");
      Invocation.of("demo " + flag).assertFails(2, "TRIMARAN_JAVA_OPTS=-Xmx2g trimaran demo");
    }
  }
}
