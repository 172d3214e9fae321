package dev.trimaran.server.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.events.EventPlan;
import dev.trimaran.chaos.process.events.EventReport;
import dev.trimaran.chaos.process.events.EventRun;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills leaders and wipes followers while clients append, subscribe and consume in a group. Every
 * acknowledged event must be stored on every node once and in order, and reach every subscriber.
 * The files of a failed test are kept.
 */
@Tag("slow")
@Tag("soak")
class EventFaultsIT {

  private static final Duration DURATION = Duration.ofSeconds(Soak.size(4, 60));

  @Test
  void acknowledgedEventsAreStoredOnceInOrderAndDeliveredDespiteFaults() throws Exception {
    Program program = TestProgram.server();
    Path directory = Files.createDirectories(Path.of("target", "chaos"));
    EventReport report =
        EventRun.run(
            new EventPlan(
                program,
                DURATION,
                Duration.ofSeconds(4),
                Duration.ofMillis(10),
                Seeds.first(),
                false,
                directory));
    System.out.println(String.join("\n", report.lines()));
    assertThat(report.findings().ok()).as(String.join("\n", report.lines())).isTrue();
    assertThat(report.acknowledged()).isGreaterThan(100);
    assertThat(String.join("\n", report.lines()))
        .containsPattern("[1-9]\\d* leaders killed, [1-9]\\d* followers wiped");
  }
}
