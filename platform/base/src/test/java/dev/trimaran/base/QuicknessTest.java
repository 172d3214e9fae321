package dev.trimaran.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuicknessTest {

  private static final long MILLI = 1_000_000;

  private final Quickness quickness = new Quickness();

  @Test
  void workStillCountsAsQuickAfterOneSlowSample() {
    quickness.took(500 * MILLI);
    assertThat(quickness.isQuick()).isTrue();
  }

  @Test
  void slowWorkCountsAsQuickAgainOnlyAfterSeveralFastSamples() {
    for (int i = 0; i < 5; i++) {
      quickness.took(5 * MILLI);
    }
    assertThat(quickness.isQuick()).isFalse();
    quickness.took(MILLI / 10);
    assertThat(quickness.isQuick()).isFalse();
    for (int i = 0; i < 10; i++) {
      quickness.took(MILLI / 10);
    }
    assertThat(quickness.isQuick()).isTrue();
  }
}
