package dev.trimaran.server.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.scenario.FaultRun;
import dev.trimaran.chaos.process.scenario.RunPlan;
import dev.trimaran.chaos.process.scenario.RunReport;
import dev.trimaran.chaos.process.scenario.Scenario;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nothing acknowledged is lost while leaders are killed, paused, and all nodes die at once. What a
 * failed run leaves is kept.
 */
@Tag("long")
@Tag("soak")
class KillLeaderIT {

  private static final Duration DURATION = Duration.ofSeconds(Soak.size(5, 60));

  @Test
  void nothingAcknowledgedIsLostWhenLeadersAreKilled() throws Exception {
    proves(Scenario.KILL_LEADER);
  }

  @Test
  void aLeaderThatWasPausedAnswersNoStaleRead() throws Exception {
    proves(Scenario.PAUSE_LEADER);
  }

  private static void proves(Scenario scenario) throws IOException, InterruptedException {
    Program trimaran = TestProgram.trimaran();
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
