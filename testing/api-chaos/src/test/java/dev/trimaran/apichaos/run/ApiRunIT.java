package dev.trimaran.apichaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.apichaos.application.Application;
import dev.trimaran.apichaos.drill.Drill;
import dev.trimaran.chaos.process.TimedScenario;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.testsupport.ChildJvm;
import dev.trimaran.testsupport.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Short runs with real processes. Restarts and planted bugs are left to {@code .ci/long}. */
@Tag("slow")
class ApiRunIT {

  @ParameterizedTest(name = "embedded: {0}")
  @ValueSource(booleans = {false, true})
  void allGuaranteesHoldWhenRepliesAndSessionsAreLost(boolean embedded) throws Exception {

    var plan =
        new ApiPlan(
            settings(),
            ChildJvm.java(Application.class.getName(), "512m"),
            embedded,
            Set.of(Fault.REPLIES, embedded ? Fault.PAUSE : Fault.CUT),
            Set.of(),
            false);
    var report = ApiRun.run(plan, System.out::println);
    String text = String.join("\n", report.lines());
    System.out.println(text);
    if (report.findings().verdict() == Findings.Verdict.INCONCLUSIVE
        && !text.contains("exited unexpectedly")) {
      throw new TimeoutException(text); // CI repeats the run once, on a quiet machine.
    }
    assertThat(report.findings().ok()).as(text).isTrue();
  }

  @Test
  void allDrillsPass() throws Exception {
    var results =
        Drill.run(settings(), Set.of(Drill.values()), Set.of(), false, System.out::println);
    System.out.println(results);
    assertThat(results.values())
        .hasSize(Drill.values().length)
        .flatExtracting(result -> result.findings().violations())
        .isEmpty();
    if (!results.values().stream().allMatch(result -> result.findings().ok())) {
      throw new TimeoutException(results.toString());
    }
  }

  private static TimedScenario.Settings settings() {
    var server =
        new Program("trimaran", ChildJvm.server("384m"), Map.of(), Program.Flags.EVENTS)
            .with("server");
    Duration minimum = Duration.ofMillis(1);
    return new TimedScenario.Settings(
        server, minimum, minimum, Seeds.first(), Path.of("target", "chaos").toAbsolutePath());
  }
}
