package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The slow log and {@code MONITOR} redact passwords, as in redis-server 7.0.15. */
final class SecretsTest {

  private final EngineHarness harness = new EngineHarness();
  private final EngineHarness.User admin = harness.user();
  private final EngineHarness.User client = harness.user();

  @BeforeEach
  void aliceHasAPassword() {
    admin.run("ACL SETUSER alice on >pw allkeys allchannels allcommands");
    admin.run("CONFIG SET slowlog-log-slower-than 0");
    admin.run("SLOWLOG RESET");
  }

  @ParameterizedTest
  @CsvSource({
    "AUTH alice pw, AUTH (redacted) (redacted)",
    "AUTH alice wrong, AUTH (redacted) (redacted)",
    "AUTH pw, AUTH (redacted)",
    "HELLO 2 AUTH alice pw, HELLO 2 AUTH (redacted) (redacted)",
    "hello 2 setname auth auth alice pw, hello 2 setname auth auth (redacted) (redacted)",
    "HELLO 9 AUTH alice pw, HELLO 9 AUTH (redacted) (redacted)",
    "HELLO 2, HELLO 2",
    "CONFIG SET requirepass pw, CONFIG SET requirepass (redacted)",
    "CONFIG SET maxmemory 0 REQUIREPASS pw, CONFIG SET maxmemory 0 REQUIREPASS (redacted)",
    "CONFIG GET requirepass, CONFIG GET requirepass",
    "ACL SETUSER bob on >pw, ACL SETUSER (redacted) (redacted) (redacted)",
    "ACL GETUSER alice, ACL GETUSER alice",
    "SET auth pw, SET auth pw"
  })
  void theSlowLogRedactsPasswords(String request, String shown) {
    client.run(request);
    String[] words = shown.split(" ");
    StringBuilder expected = new StringBuilder("*" + words.length);
    for (String word : words) {
      expected.append(" $").append(word.length()).append(' ').append(word);
    }
    assertThat(admin.run("SLOWLOG GET 1")).contains(expected + " $11 127.0.0.1:0");
  }

  @Test
  void monitorDoesNotRevealPasswords() {
    EngineHarness.User monitor = harness.user();
    monitor.run("MONITOR");
    client.run("AUTH alice pw");
    assertThat(monitor.heard()).endsWith("] \"AUTH\" \"(redacted)\" \"(redacted)\"");
    client.run("HELLO 2 AUTH alice pw SETNAME me");
    assertThat(monitor.heard())
        .endsWith("] \"HELLO\" \"2\" \"AUTH\" \"(redacted)\" \"(redacted)\" \"SETNAME\" \"me\"");
    client.run("CONFIG SET requirepass pw");
    client.run("ACL SETUSER bob on >pw");
    assertThat(monitor.heard()).isEmpty();
  }
}
