package dev.trimaran.testsupport.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class QuietOutputTest {

  static class Noisy {
    @Test
    void passes() {
      System.err.println("an expected warning");
    }

    @Test
    void fails() {
      System.out.println("too early" + "x".repeat(QuietOutput.MAX_BYTES));
      System.out.println("the cause");
      throw new IllegalStateException();
    }
  }

  @Test
  void showsOnlyTheEndOfTheOutputOfAFailedTest() {
    var printed = new ByteArrayOutputStream();
    PrintStream err = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      LauncherFactory.create(
              LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
          .execute(
              LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Noisy.class)).build(),
              new QuietOutput(true));
    } finally {
      System.setErr(err);
    }
    assertThat(printed.toString(UTF_8).replace("xx", ""))
        .contains("fails()", "the cause", "IllegalStateException")
        .doesNotContain("an expected warning", "too early");
  }
}
