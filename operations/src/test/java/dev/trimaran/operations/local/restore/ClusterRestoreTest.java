package dev.trimaran.operations.local.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ClusterRestoreTest {

  private static final List<Member> MEMBERS = new Layout(3, "127.0.0.1", 2379, 0, 0).members();

  @TempDir Path directory;

  private final List<Process> processes = new ArrayList<>();

  /**
   * Runs one shell script as each node's restore. The last script starts after the previous script
   * has exited.
   */
  private void restore(String... scripts) throws IOException, InterruptedException {
    WritableDirectory cluster = new WritableDirectory(directory);
    new ClusterRestore(
            cluster,
            member -> {
              if (member.equals(MEMBERS.getLast())) {
                processes.getLast().onExit().join();
              }
              Files.createDirectories(cluster.home(member));
              Process process =
                  new ProcessBuilder("sh", "-c", scripts[MEMBERS.indexOf(member)])
                      .redirectErrorStream(true)
                      .redirectOutput(cluster.log(member).toFile())
                      .start();
              processes.add(process);
              return process;
            })
        .run(MEMBERS);
  }

  @Test
  void returnsWhenAllNodesAreRestored() throws Exception {
    restore("true", "true", "true");
    assertThat(processes).hasSize(3).noneMatch(Process::isAlive);
  }

  @Test
  void theFirstFailureStopsTheOthersAndReportsEachNode() {
    TrimaranException error =
        catchThrowableOfType(
            TrimaranException.class,
            () -> restore("exec sleep 600", "true", "echo trimaran: no space; exit 1"));
    assertThat(error.code()).isEqualTo("NOT_RESTORED");
    assertThat(error.message())
        .isEqualTo("n3 was not restored: no space (restored: n2; stopped: n1)");
    assertThat(error.hint()).contains("restore again into " + directory);
    assertThat(processes).hasSize(3).noneMatch(Process::isAlive);
  }
}
