package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replies that the differential test cannot compare with Redis's, or does not reach. */
final class RedisDetailsTest {

  private final EngineHarness cache = new EngineHarness();
  private final EngineHarness.User user = cache.user();

  private void restore(String key, String option, long value) {
    RdbOutput payload = new RdbOutput().type(RdbType.STRING);
    payload.string(new byte[] {'v'}, 0, 1);
    List<byte[]> words = new ArrayList<>();
    List.of("RESTORE", key, "0", option, "" + value).forEach(w -> words.add(w.getBytes(UTF_8)));
    words.add(3, payload.finish());
    cache.engine.request(
        user.client, Arguments.of(words.toArray(byte[][]::new)), user.reply(), cache.nowMs);
    assertThat(user.heard()).isEqualTo("+OK");
  }

  @Test
  void restoreSetsTheIdleTime() {
    restore("old", "IDLETIME", 5000);
    restore("ancient", "IDLETIME", Long.MAX_VALUE);
    cache.pass(7000);

    assertThat(user.run("OBJECT IDLETIME old")).isEqualTo(":5007");
    assertThat(user.run("OBJECT IDLETIME ancient")).isEqualTo(":" + ((1 << 23) + 6));
  }

  @Test
  void restoreSetsTheFrequency() {
    user.run("CONFIG SET maxmemory-policy allkeys-lfu");
    restore("hot", "FREQ", 100);
    restore("idle", "IDLETIME", 5000);

    assertThat(user.run("OBJECT FREQ hot")).isEqualTo(":100");
    assertThat(user.run("OBJECT FREQ idle")).isEqualTo(":5");
  }

  @Test
  void theSlowLogHasTheCommandsOfATransactionButNotExec() {
    user.run("CONFIG SET slowlog-log-slower-than 0");
    user.run("MULTI");
    user.run("INCR n");
    user.run("EXEC");

    assertThat(user.run("SLOWLOG GET")).contains("INCR").doesNotContain("EXEC");
  }

  @Test
  void commandListHasSubcommandsAndItsPatternIgnoresCase() {
    assertThat(user.run("COMMAND LIST")).contains(" config ", " config|get ");
    assertThat(user.run("COMMAND LIST FILTERBY PATTERN CONFIG|G*")).isEqualTo("*1 $10 config|get");
  }

  @Test
  void aclRulesAcceptHelpAsASubcommand() {
    assertThat(user.run("COMMAND LIST")).contains(" client|help ");
    assertThat(user.run("ACL SETUSER u on nopass +client|help +config")).isEqualTo("+OK");
    user.run("AUTH u any");

    assertThat(user.run("CLIENT HELP")).contains("Subcommands are");
    assertThat(user.run("CONFIG HELP")).contains("Subcommands are");
    assertThat(user.run("ACL HELP")).startsWith("-NOPERM");
  }

  @Test
  void errorsEchoUtf8ArgumentsAndTruncateThemByByteLength() {
    assertThat(user.run("CONFIG été")).isEqualTo("-ERR unknown subcommand 'été'. Try CONFIG HELP.");
    assertThat(user.run("été " + "é".repeat(100) + " more"))
        .isEqualTo(
            "-ERR unknown command 'été', with args beginning with: '" + "é".repeat(64) + "'");
  }
}
