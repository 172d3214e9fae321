package dev.trimaran.benchmarks.cache.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CacheProgramTest {

  private static final CacheProgram PROGRAM =
      new CacheProgram(
          "one",
          "one 1.0",
          Protocol.RESP,
          List.of("one", "--listen", "h:PORT", "--dir", "DIR", ""));

  @Test
  void portAndDirectoryAreFilledIn() {
    assertThat(PROGRAM.commandLine(17, Path.of("/a")))
        .containsExactly("one", "--listen", "h:17", "--dir", "/a", "");
  }

  @Test
  void itIsDescribedByItsVersionAndItsFlags() {
    assertThat(PROGRAM.describe()).isEqualTo("one 1.0: --listen h:PORT --dir DIR \"\"");
  }

  @Test
  void theAnswererAnswersEachRequest() throws Exception {
    try (RunningCache server = RunningCache.start(CacheProgram.answerer());
        var client = new RespClient(server.address())) {
      client.send("SET", "key", "value");
      client.send("LPUSH", "list", "value");
      assertThat(client.reply()).containsExactly("PONG");
      assertThat(client.reply()).containsExactly("PONG");
    }
  }

  @Test
  void aMissingRivalIsNamedWithItsRemedy() {
    assertThatThrownBy(() -> CacheProgram.memcached("/no/such/memcached"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("apt-get install memcached")
        .hasMessageContaining("--memcached PATH")
        .hasMessageContaining("--rivals");
  }

  @Test
  void aServerThatEndsAtOnceIsAnErrorWithItsOutput() {
    var program =
        new CacheProgram(
            "broken", "0", Protocol.RESP, List.of("sh", "-c", "echo no such flag; exit 3"));

    assertThatThrownBy(() -> RunningCache.start(program).close())
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("exited unexpectedly before broken has started")
        .hasMessageContaining("no such flag")
        .satisfies(failure -> deleteKept(String.valueOf(failure.getMessage())));
  }

  /** Deletes the files that are kept after a server has failed. */
  private static void deleteKept(String message) throws IOException {
    Matcher log = Pattern.compile("the logs are in (\\S+)").matcher(message);
    assertThat(log.find()).isTrue();
    Path file = Path.of(log.group(1), "server.log");
    Files.delete(file);
    Files.delete(file.resolveSibling("data"));
    Files.delete(file.getParent());
  }
}
