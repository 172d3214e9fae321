package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NoEffectParametersTest {

  private final EngineHarness.User user = new EngineHarness().user();

  @Test
  void compatibilityParametersAreValidatedAndCanBeReadBack() {
    assertThat(user.run("CONFIG SET lua-time-limit 100 activerehashing no")).isEqualTo("+OK");
    assertThat(user.run("CONFIG GET busy-reply-threshold"))
        .isEqualTo("*2 $20 busy-reply-threshold $3 100");
    assertThat(user.run("CONFIG SET loglevel loud")).startsWith("-ERR CONFIG SET failed");
  }
}
