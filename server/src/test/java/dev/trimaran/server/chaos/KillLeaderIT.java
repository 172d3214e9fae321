package dev.trimaran.server.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.scenario.FaultRun;
import dev.trimaran.chaos.process.scenario.RunPlan;
import dev.trimaran.chaos.process.scenario.RunReport;
import dev.trimaran.chaos.process.scenario.Scenario;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.ChildJvm;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No acknowledged write is lost when leaders are killed or paused, or all nodes crash at once. The
 * files of a failed test are kept.
 */
@Tag("slow")
@Tag("soak")
class KillLeaderIT {

  private static final Duration DURATION = Duration.ofSeconds(Soak.size(5, 60));

  @Test
  void nothingAcknowledgedIsLostWhenLeadersAreKilled() throws Exception {
    // The other tests start servers with cheaper flags, which could hide a data race.
    proves(
        Scenario.KILL_LEADER,
        ChildJvm.shippedServer()
            .map(launcher -> Program.of("trimaran", launcher).with("etcd"))
            .orElseGet(TestProgram::trimaran));
  }

  @Test
  void aLeaderThatWasPausedAnswersNoStaleRead() throws Exception {
    proves(Scenario.PAUSE_LEADER, TestProgram.trimaran());
  }

  private static void proves(Scenario scenario, Program trimaran)
      throws IOException, InterruptedException {
    Path directory = Files.createDirectories(Path.of("target", "chaos"));
    RunReport report =
        FaultRun.run(
            new RunPlan(
                scenario,
                trimaran,
                3,
                DURATION,
                /* every= */ Duration.ofSeconds(4),
                /* down= */ Duration.ofSeconds(1),
                /* pace= */ Duration.ofMillis(20),
                Seeds.first(),
                /* wipe= */ false,
                /* keep= */ false,
                directory));
    System.out.println(String.join("\n", report.lines()));
    assertThat(report.findings().ok()).as(String.join("\n", report.lines())).isTrue();
  }
}
