package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests short requests that need more memory than one client may use. */
final class LargeRequestTest {

  private static final long SHARE = Runtime.getRuntime().maxMemory() / 4;

  private RunningCache cache;
  private PlainClient other;
  private PlainClient greedy;

  @BeforeEach
  void start() throws IOException {
    cache = RunningCache.start();
    other = new PlainClient(cache.address());
    greedy = new PlainClient(cache.address());
  }

  @AfterEach
  void stop() throws IOException {
    other.close();
    greedy.close();
    cache.close();
  }

  @Test
  @Tag("slow")
  void aReplyThatIsTooLargeIsReplacedByAnError() throws IOException {
    assertThat(greedy.ask("SETRANGE k " + SHARE / 3 + " x")).startsWith(":");
    greedy.send("MGET k k k k");
    assertThat(greedy.line()).startsWith("-OOM the reply does not fit");
    assertThat(greedy.ask("PING")).isEqualTo("+PONG");
    assertThat(other.ask("PING")).isEqualTo("+PONG");
    assertThat(other.ask("STRLEN k")).isEqualTo(":" + (SHARE / 3 + 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SETBIT k %d8 1", "BITFIELD k SET u8 #%d 1", "SETRANGE k %d x"})
  void stringSizeIsLimitedToAFractionOfTheMemory(String command) throws IOException {
    String refusal = "-OOM command not allowed when used memory > 'maxmemory'.";
    assertThat(greedy.ask(command.replace("%d8", "" + SHARE * 8).replace("%d", "" + SHARE)))
        .isEqualTo(refusal);
    assertThat(other.ask("EXISTS k")).isEqualTo(":0");
    other.ask("SET k text");
    assertThat(greedy.ask("SETBIT k " + SHARE * 8 + " 1")).isEqualTo(refusal);
    assertThat(greedy.ask("APPEND k s")).isEqualTo(":5");
  }
}
