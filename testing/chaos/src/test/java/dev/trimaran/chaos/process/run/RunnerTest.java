package dev.trimaran.chaos.process.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunnerTest {

  private static final Map<String, Duration> PAUSES =
      Map.of("kv", Duration.ofMillis(1_000), "events", Duration.ofMillis(1_001));

  @Test
  @Tag("slow")
  void aClusterThatDoesNotStartIsInconclusive(@TempDir Path directory) throws Exception {
    // The JVM rejects the server's flags and exits.
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var program = new Program("broken", List.of(java), Map.of(), Program.Flags.ETCD);
    var cluster = ClusterUnderTest.start(program, 1, directory.resolve("does/not/exist"));

    RunResult result =
        Runner.run(cluster, List.of(), nemesis -> {}, RunSettings.of(1, Duration.ZERO, false));

    assertThat(result.findings().verdict().exitCode()).isEqualTo(3);
    assertThat(new ReportLines(12, List.of()).addVerdict(result.findings(), null, "").lines())
        .contains("verdict     INCONCLUSIVE")
        .noneMatch(line -> line.contains("VIOLAT"));
    assertThat(result.kept()).isDirectory();
  }

  @Test
  void aViolationCountsEvenIfOtherChecksAreMissing() {
    assertThat(Findings.inconclusive("slow").plus(Findings.violated(List.of("lost"))).verdict())
        .isEqualTo(Findings.Verdict.VIOLATED);
  }

  @Test
  void slowRecoveriesDoNotReduceARunToOneFault(@TempDir Path directory) throws Exception {
    var faults = new AtomicInteger();
    Schedule fault = nemesis -> faults.incrementAndGet();
    var program = new Program("unused", List.of("unused"), Map.of(), Program.Flags.ETCD);
    try (var cluster = ClusterUnderTest.prepare(ClusterSpec.of(program, 1), directory)) {
      // One repetition takes longer than the whole duration.
      fault
          .repeatedFor(Duration.ofNanos(30), Duration.ofNanos(5))
          .run(new Nemesis(cluster, List.of(), 1));
    }
    assertThat(faults).hasValueGreaterThanOrEqualTo(3);
  }

  @Test
  void aRunWithFaultsIsInconclusiveIfItInjectedNone() {
    assertThat(Runner.check(1, PAUSES, null)).isEqualTo(Findings.NONE);
    assertThat(Runner.check(0, PAUSES, null))
        .isEqualTo(Findings.inconclusive("no fault was injected"));
  }

  @Test
  void aRunWithoutFaultsFailsIfAPauseExceedsTheLimit() {
    assertThat(Runner.check(0, PAUSES, Duration.ofSeconds(1)).violations())
        .containsExactly(
            "events: no write was acknowledged for 1001 ms without a fault; the limit is 1000 ms");
  }
}
