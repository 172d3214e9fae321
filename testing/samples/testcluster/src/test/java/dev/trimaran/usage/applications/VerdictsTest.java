package dev.trimaran.usage.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** {@code @EveryCallFails} finds each application's bug, and never fails a correct application. */
class VerdictsTest {

  @Test
  void findsAConsumerThatIsNotIdempotent() {
    assertFinds(
        selectClass(StreamConsumerTest.WithBug.class), "XACK orders", "expected: 100 but was: 200");
  }

  @Test
  void findsAnIgnoredEvictionFailure() {
    assertFinds(
        selectClass(CacheableTest.WithBug.class), "prices::tea", "expected: 120 but was: 100");
  }

  @Test
  void findsAReloadThatIsNotRetried() {
    assertFinds(
        selectClass(WatcherTest.WithBug.class),
        "Range /settings/",
        "expected: \"new\" but was: \"old\"");
  }

  @Test
  void findsACommandWithoutAnId() {
    assertFinds(
        selectMethod(ToolkitTest.WithBug.class, "transfersOnceIfTheCustomerRetriesAfterAnOutage"),
        "account-ann",
        "expected: 70 but was: 40");
  }

  @Test
  void findsARepeatedChargeUnderALock() {
    assertFinds(selectClass(JavaApiTest.WithBug.class), "accounts/ann", "expected: 70 but was: 40");
  }

  @RepeatedTest(20)
  @Tag("soak")
  void passesTheCorrectApplications() {
    assertThat(
            failures(
                selectClass(StreamConsumerTest.class),
                selectClass(CacheableTest.class),
                selectClass(WatcherTest.class),
                selectClass(ToolkitTest.class),
                selectClass(JavaApiTest.class)))
        .isEmpty();
  }

  /** Every failure must result from an injected fault and show the bug's symptom. */
  private static void assertFinds(DiscoverySelector test, String call, String symptom) {
    assertThat(failures(test))
        .allSatisfy(failure -> assertThat(failure).contains(symptom, "-Dtrimaran.call="))
        .anySatisfy(
            failure -> assertThat(failure.lines().findFirst().orElseThrow()).contains(call));
  }

  /** Runs the classes in parallel. */
  private static List<String> failures(DiscoverySelector... tests) {
    var listener = new SummaryGeneratingListener();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(tests)
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
            .configurationParameter(
                "junit.jupiter.execution.parallel.mode.classes.default", "concurrent");
    LauncherFactory.create().execute(request.build(), listener);
    var summary = listener.getSummary();
    var failures =
        summary.getFailures().stream().map(each -> each.getException().toString()).toList();
    System.out.printf(
        "%d runs passed, %d aborted, %d failed%n",
        summary.getTestsSucceededCount(), summary.getTestsAbortedCount(), failures.size());
    assertThat(summary.getTestsSucceededCount())
        .as("passed runs; the failures are %s", failures)
        .isGreaterThanOrEqualTo(tests.length);
    return failures;
  }
}
