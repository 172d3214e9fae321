package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.decider.ExceptionOrigin;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stack traces of applications and libraries that are not on this module's class path. */
class ExceptionOriginTest {

  private static boolean isDeliberate(RuntimeException thrown, String classes) {
    thrown.setStackTrace(
        Stream.concat(Stream.of(classes.split(" ")), Stream.of(MonitoredDecider.class.getName()))
            .map(name -> new StackTraceElement(name, "method", null, 1))
            .toArray(StackTraceElement[]::new));
    return ExceptionOrigin.isDeliberate(thrown, ExceptionOriginTest.class);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          true,  com.acme.orders.Order
          true,  com.acme.shared.Money com.acme.orders.Order
          true,  billing.model.Money billing.Order
          true,  Money Order
          true,  org.springframework.util.Assert com.acme.Order
          true,  com.google.common.base.Preconditions com.acme.Money com.acme.Order
          true,  com.acme.shaded.Preconditions com.acme.Order
          true,  org.apache.commons.lang3.Validate com.acme.Order
          false, com.google.common.base.Preconditions com.google.common.collect.Range com.acme.Order
          false, jdk.internal.util.Preconditions java.util.Objects com.acme.Order
          false, com.stripe.Client com.acme.Order
          false, tools.jackson.Mapper Order
          false, kotlin.collections.CollectionsKt com.acme.Order
          false, io.github.resilience4j.Breaker io.github.ada.Order
          false, uk.co.library.Parser uk.co.acme.Order
          false, org.springframework.web.Client org.springframework.samples.Order
          false, java.lang.Integer
          """)
  void onlyTheApplicationOrItsValidationRejects(boolean expected, String classes) {
    assertThat(isDeliberate(new IllegalArgumentException(), classes)).isEqualTo(expected);
  }

  @Test
  void kotlinsImplicitExceptionsAreFailures() {
    assertThat(isDeliberate(new kotlin.UninitializedPropertyAccessException(), "com.acme.Order"))
        .isFalse();
  }

  @Test
  void theDecidersJarBelongsToTheApplication() {
    // One jar has the root packages org.jetbrains and org.intellij.
    String decider = "org.jetbrains.annotations.NotNull";
    assertThat(
            isDeliberate(
                new IllegalStateException(), "org.intellij.lang.annotations.Flow " + decider))
        .isTrue();
    assertThat(isDeliberate(new IllegalStateException(), Test.class.getName() + " " + decider))
        .isFalse();
  }
}
