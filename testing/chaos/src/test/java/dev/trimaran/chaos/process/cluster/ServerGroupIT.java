package dev.trimaran.chaos.process.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shell scripts stand in for servers. */
class ServerGroupIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private ServerGroup group;

  @BeforeEach
  void create() throws Exception {
    group = ServerGroup.temporary("test");
  }

  @AfterEach
  void delete() throws Exception {
    group.close();
    group.deleteFiles();
  }

  private static Program script(String text) {
    return Program.of("script", List.of("sh", "-c", text));
  }

  @Test
  void closingKillsTheServersDeletesTheFilesAndPreventsStarts() {
    ServerProcess server = group.server("a");
    server.start(script("read line"));
    group.close();
    assertThat(server.isAlive()).isFalse();
    assertThat(group.directory()).doesNotExist();
    group.server("b").start(script("read line"));
    assertThat(group.running()).isEmpty();
  }

  @Test
  void anUnexpectedExitEndsAWaitAndKeepsTheLogs() {
    group.server("a").start(script("echo out of memory"));
    assertThatThrownBy(() -> group.await("a is ready", TIMEOUT, () -> false))
        .hasMessageContainingAll("a exited unexpectedly before a is ready", "out of memory")
        .hasNoCause();
    assertThat(group.crashReport()).contains("out of memory");
    group.close();
    assertThat(group.directory().resolve("a.log")).exists();
  }

  @Test
  void anAwaitedExitIsNotACrash() {
    group.server("a").start(script("read line"));
    group.server("a").kill();
    assertThat(group.crashReport()).isEmpty();
    assertThatThrownBy(() -> group.await("b is ready", Duration.ZERO, () -> false))
        .hasMessageContaining("timed out after 0 s of waiting until b is ready")
        .hasCauseInstanceOf(TimeoutException.class);
  }

  @Test
  void aServerRestartsWithAnotherProgramAndTheSameLog() throws Exception {
    ServerProcess server = group.server("a");
    server.start(script("read line; echo $line; exit 3"));
    server.writeLine("first");
    assertThat(server.awaitExit(TIMEOUT)).isEqualTo(3);
    server.start(script("echo $WORD").withVariable("WORD", "second"));
    assertThat(server.awaitExit(TIMEOUT)).isZero();
    assertThat(server.log()).containsExactly("first", "second");
    assertThat(server.logSinceStart()).containsExactly("second");
  }

  @Test
  void shuttingDownSendsSigterm() {
    ServerProcess server = group.server("a");
    server.start(Program.of("sleep", List.of("sleep", "60")));
    assertThatThrownBy(() -> server.awaitExit(Duration.ZERO))
        .hasCauseInstanceOf(TimeoutException.class);
    group.shutDown();
    assertThat(server.awaitExit(Duration.ZERO)).isEqualTo(128 + 15);
  }

  @Test
  void aFailedToolIsReportedWithItsOutput() {
    assertThatThrownBy(() -> group.run(script("echo disk full; exit 1"), TIMEOUT))
        .hasMessageContainingAll("script failed", "disk full");
  }

  @Test
  void aClusterReportsATimeoutOnlyWhileItsServersRun() throws Exception {
    try (var cluster = ClusterUnderTest.start(script("read line"), 1, group.directory())) {
      assertThatThrownBy(() -> cluster.awaitAll(Duration.ZERO))
          .hasCauseInstanceOf(TimeoutException.class);
      cluster.servers().getFirst().signalKill();
      assertThatThrownBy(() -> cluster.awaitAll(TIMEOUT))
          .hasMessageContaining("exited unexpectedly")
          .hasNoCause();
    }
  }
}
