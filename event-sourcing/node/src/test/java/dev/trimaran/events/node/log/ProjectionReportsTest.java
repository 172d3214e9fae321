package dev.trimaran.events.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.Clock;
import dev.trimaran.events.client.log.ReportProjectionRequest;
import dev.trimaran.events.node.log.ProjectionReports.Report;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProjectionReportsTest {

  private long nowMs = 5;

  private final ProjectionReports reports =
      new ProjectionReports(
          new Clock() {
            @Override
            public long nanoTime() {
              return nowMs * 1_000_000;
            }

            @Override
            public long currentTimeMillis() {
              return nowMs;
            }
          });

  private static ReportProjectionRequest.Builder of(String name) {
    return ReportProjectionRequest.newBuilder().setName(name);
  }

  @Test
  void keepsTheLatestReportOfEachProjectionForAMinute() {
    reports.add(of("b").setPosition(1).build());
    reports.add(of("a").setPosition(2).build());
    nowMs = 10;
    var failing = ReportProjectionRequest.State.FAILING;
    reports.add(of("b").setState(failing).setPosition(7).setQuarantined(3).build());
    nowMs = 60_004;
    assertThat(reports.all())
        .containsExactly(new Report("a", "running", 2, 0, 5), new Report("b", "failing", 7, 3, 10));
    nowMs = 60_005;
    assertThat(reports.all()).extracting(Report::name).containsExactly("b");
  }

  @Test
  void rejectsAProjectionAboveTheLimitUntilAReportExpires() {
    for (int i = 0; i < ProjectionReports.MAX_PROJECTIONS; i++) {
      reports.add(of("p" + i).build());
    }
    assertThatThrownBy(() -> reports.add(of("more").build()))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED");
    nowMs += 1;
    reports.add(of("p0").build());
    nowMs += ProjectionReports.RETENTION.toMillis() - 1;
    reports.add(of("more").build());
    assertThat(reports.all()).extracting(Report::name).containsExactly("more", "p0");
  }

  @Test
  void rejectsInvalidReports() {
    for (var bad :
        List.of(
            of(""),
            of("<b>"),
            of("a".repeat(101)),
            of("a").setStateValue(9),
            of("a").setPosition(-2),
            of("a").setQuarantined(-1))) {
      assertThatThrownBy(() -> reports.add(bad.build())).hasMessageStartingWith("INVALID_ARGUMENT");
    }
    assertThat(reports.all()).isEmpty();
  }
}
