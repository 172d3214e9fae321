package dev.trimaran.benchmarks.cache.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.resp.RespClient;
import dev.trimaran.testsupport.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheProgramTest {

  private static final CacheProgram PROGRAM =
      new CacheProgram(
          "one 1.0",
          Protocol.RESP,
          Program.of("one", List.of("one", "--listen", "h:PORT", "--dir", "DIR", "")));

  @Test
  void substitutesThePortAndDirectoryInTheCommandLine() {
    assertThat(PROGRAM.at(17, Path.of("a")).command())
        .containsExactly("one", "--listen", "h:17", "--dir", "a", "");
  }

  @Test
  void theDescriptionIncludesTheVersionAndFlags() {
    assertThat(PROGRAM.describe()).isEqualTo("one 1.0: --listen h:PORT --dir DIR \"\"");
  }

  @Test
  void defaultPersistenceRemovesOnlyTheFlagsThatTurnItOff() {
    CacheProgram program = CacheProgram.trimaran(new Launcher(Path.of("trimaran"), "1.0"));

    assertThat(program.withDefaultPersistence().describe())
        .isEqualTo("1.0: server --roles cache --cache-listen 127.0.0.1:PORT --data-dir DIR");
  }

  @Test
  void theStubServerRepliesPongToEveryRequest() throws Exception {
    try (var group = ServerGroup.temporary("test");
        var client = new RespClient(RunningCache.start(CacheProgram.answerer(), group).address())) {
      client.send("SET", "key", "value");
      client.send("XADD", "stream", "*", "field", "*\r\n".repeat(100_000));
      assertThat(client.reply()).containsExactly("PONG");
      assertThat(client.reply()).containsExactly("PONG");
    }
  }

  @Test
  void reportsAMissingCompetitorWithInstallationAdvice() {
    assertThatThrownBy(() -> CacheProgram.memcached("/no/such/memcached"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("apt-get install memcached")
        .hasMessageContaining("--memcached PATH");
  }

  @Test
  void aServerThatExitsAtOnceIsAnErrorWithItsOutput(@TempDir Path directory) throws IOException {
    var program =
        new CacheProgram(
            "0", Protocol.RESP, Program.of("broken", ChildJvm.java("NoSuchServer", "32m")));
    try (var group = ServerGroup.in(directory, "test")) {
      assertThatThrownBy(() -> RunningCache.start(program, group))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("exited unexpectedly before the server has started")
          .hasMessageContaining("NoSuchServer");
    }
  }
}
