package dev.trimaran.usage.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** {@code @EveryCallFails} finds each application's bug, and never fails a correct application. */
class VerdictsTest {

  @Test
  void findsAConsumerThatIsNotIdempotent() {
    assertFinds(StreamConsumerTest.WithBug.class, "XACK orders", "expected: 100 but was: 200");
  }

  @Test
  void findsAnIgnoredEvictionFailure() {
    assertFinds(CacheableTest.WithBug.class, "prices::tea", "expected: 120 but was: 100");
  }

  @Test
  void findsAReloadThatIsNotRetried() {
    assertFinds(
        WatcherTest.WithBug.class, "Range /settings/", "expected: \"new\" but was: \"old\"");
  }

  @Test
  void findsACommandWithoutAnId() {
    assertFinds(ToolkitTest.WithBug.class, "account-ann", "expected: 70 but was: 40");
  }

  @Test
  void findsARepeatedChargeUnderALock() {
    assertFinds(JavaApiTest.WithBug.class, "accounts/ann", "expected: 70 but was: 40");
  }

  @RepeatedTest(20)
  @Tag("soak")
  void passesTheCorrectApplications() {
    for (var test :
        List.of(
            StreamConsumerTest.class,
            CacheableTest.class,
            WatcherTest.class,
            ToolkitTest.class,
            JavaApiTest.class)) {
      assertThat(failures(test)).as(test.getSimpleName()).isEmpty();
    }
  }

  /** Every failure must result from an injected fault and show the bug's symptom. */
  private static void assertFinds(Class<?> test, String call, String symptom) {
    assertThat(failures(test))
        .allSatisfy(failure -> assertThat(failure).contains(symptom, "-Dtrimaran.call="))
        .anySatisfy(
            failure -> assertThat(failure.lines().findFirst().orElseThrow()).contains(call));
  }

  private static List<String> failures(Class<?> test) {
    var listener = new SummaryGeneratingListener();
    var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(test));
    LauncherFactory.create().execute(request.build(), listener);
    var summary = listener.getSummary();
    var failures =
        summary.getFailures().stream().map(each -> each.getException().toString()).toList();
    System.out.printf(
        "%s: %d runs passed, %d aborted, %d failed%n",
        test.getName(),
        summary.getTestsSucceededCount(),
        summary.getTestsAbortedCount(),
        failures.size());
    assertThat(summary.getTestsSucceededCount())
        .as("passed runs; the failures are %s", failures)
        .isGreaterThan(1);
    return failures;
  }
}
