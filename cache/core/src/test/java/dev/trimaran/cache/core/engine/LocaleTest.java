package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Programs parse replies, so replies must not depend on the server's locale. */
final class LocaleTest {

  private static final String[] REQUESTS = {
    "SET k 12",
    "SET soft v PX 100000",
    "ZADD z 1.5 m",
    "CONFIG SET latency-monitor-threshold 1",
    "CONFIG SET slowlog-log-slower-than 0",
    "CONFIG SET maxmemory 0",
    "INFO everything",
    "CLIENT LIST",
    "CLIENT INFO",
    "CONFIG GET *",
    "CONFIG SET maxclients 0",
    "SLOWLOG GET",
    "DEBUG OBJECT k",
    "LATENCY DOCTOR",
    "MEMORY DOCTOR",
    "MEMORY STATS",
    "OBJECT IDLETIME k",
    "INCRBYFLOAT k 1.25",
    "ZINCRBY z 1e30 m",
    "TTL soft",
    "HOTKEYS",
    "BIGKEYS",
    "COMMAND COUNT",
    "SETRANGE k 600000000 x",
  };

  private final Locale before = Locale.getDefault();

  @BeforeEach
  void inEgypt() {
    Locale.setDefault(Locale.forLanguageTag("ar-EG"));
    assertThat(String.format(Locale.getDefault(), "%d", 1)).isEqualTo("\u0661");
  }

  @AfterEach
  void back() {
    Locale.setDefault(before);
  }

  @Test
  void repliesUseAsciiDigitsRegardlessOfTheLocale() {
    EngineHarness.User user = new EngineHarness().user();
    for (String request : REQUESTS) {
      assertThat(user.run(request)).as(request).isNotEmpty().matches("[\\x00-\\x7f]*");
    }
  }

  @Test
  void commandsAreCaseInsensitiveInTheTurkishLocale() {
    Locale.setDefault(Locale.forLanguageTag("tr-TR"));
    EngineHarness.User user = new EngineHarness().user();
    assertThat(user.run("info KEYSPACE")).contains("Keyspace");
    assertThat(user.run("ping")).isEqualTo("+PONG");
    assertThat(user.run("INCRBY i 1")).isEqualTo(":1");
    assertThat(user.run("CONFIG GET MAXMEMORY-POLICY")).contains("maxmemory-policy");
    assertThat(user.run("CLIENT KILL ID 999")).isEqualTo(":0");
  }
}
