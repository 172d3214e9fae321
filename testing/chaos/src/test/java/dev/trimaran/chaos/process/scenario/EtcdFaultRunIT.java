package dev.trimaran.chaos.process.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.testsupport.Soak;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the harness itself: a run must fail if the cluster loses its data, and pass otherwise. */
@Tag("slow")
class EtcdFaultRunIT {

  @TempDir Path directory;

  @BeforeAll
  static void assumeEtcd() {
    boolean installed =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .anyMatch(part -> Files.isExecutable(Path.of(part, "etcd")));
    if (!installed && System.getenv("CI") == null) {
      String missing = "No faults on etcd, which isn't installed (Debian: apt install etcd-server)";
      System.out.println(missing);
      abort(missing);
    }
  }

  @Test
  void detectsAClusterThatLosesItsData() throws Exception {
    RunReport report = run(true);
    assertThat(report.findings().violations())
        .anyMatch(violation -> violation.startsWith("n1 lost"))
        .anyMatch(violation -> violation.contains("revisions went back"))
        .anyMatch(violation -> violation.contains("not linearizable"));
    try (var kept = Files.walk(directory)) {
      assertThat(kept).anyMatch(file -> file.endsWith("history.jsonl"));
    }
  }

  @Test
  @Tag("soak")
  void aClusterThatKeepsItsDataPassesAndItsFilesAreDeleted() throws Exception {
    RunReport report = run(false);
    assertThat(report.findings()).isEqualTo(Findings.NONE);
    assertThat(report.faults()).isPositive();
    assertThat(directory).isEmptyDirectory();
  }

  private RunReport run(boolean wipe) throws IOException, InterruptedException {
    return FaultRun.run(
        new RunPlan(
            Scenario.KILL_LEADER,
            Program.etcd(),
            3,
            Duration.ofSeconds(Soak.size(1, 60)),
            /* every= */ Duration.ofSeconds(5),
            /* down= */ Duration.ofSeconds(2),
            /* pace= */ Duration.ofMillis(20),
            /* seed= */ 1,
            wipe,
            /* keep= */ false,
            directory));
  }
}
