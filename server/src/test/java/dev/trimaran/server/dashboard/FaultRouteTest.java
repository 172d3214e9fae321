package dev.trimaran.server.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FaultRouteTest {

  /** A worker that numbers its replies, rejects "cut", and exits at "kill". */
  private static final String WORKER =
      """
      echo a warning of the JVM
      while read -r words; do
        case $words in
          kill) echo out of memory; exit ;;
          cut) echo 'reply {"exit":2,"output":"no node"}' ;;
          *) printf 'reply {"exit":0,"output":"%s %s"}\\n' $((n += 1)) "$words" ;;
        esac
      done
      """;

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
  void reusesTheWorkerUntilItExits() throws Exception {
    try (var worker = new FaultWorker(List.of("sh", "-c", WORKER))) {
      assertThat(worker.run(List.of("slow", "n1"))).isEqualTo("1 slow n1");
      assertThatThrownBy(() -> worker.run(List.of("cut"))).hasMessage("no node");
      assertThat(worker.run(List.of("heal"))).isEqualTo("2 heal");
      assertThatThrownBy(() -> worker.run(List.of("kill"))).hasMessageContaining("out of memory");
      assertThat(worker.run(List.of("heal"))).isEqualTo("1 heal");
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
  void reschedulingWithAShorterDelayStartsTheWorkerEarlier(@TempDir Path directory) {
    Path started = directory.resolve("started");
    try (var worker = new FaultWorker(List.of("touch", started.toString()))) {
      worker.prepare(3_600_000);
      worker.prepare(0);
      Await.asserted(() -> assertThat(started).exists());
    }
  }

  @Test
  void passesOnlyTheGivenOptions() throws RejectedRequestException {
    assertThat(String.join(" ", FaultRoute.arguments("cut", "n1", "n2", "10")))
        .isEqualTo("cut n1 --to n2 --for 10");
    assertThat(String.join(" ", FaultRoute.arguments("heal", "", "", ""))).isEqualTo("heal");
  }

  @Test
  void rejectsAnInvalidPeerOrDuration() {
    assertThatThrownBy(() -> FaultRoute.arguments("cut", "n1", "--help", ""))
        .hasMessageContaining("a node name");
    assertThatThrownBy(() -> FaultRoute.arguments("cut", "n1", "", "-1"))
        .hasMessageContaining("from 1 to 3600");
  }
}
