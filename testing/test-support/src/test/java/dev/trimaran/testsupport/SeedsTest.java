package dev.trimaran.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SeedsTest {

  @BeforeEach
  @AfterEach
  void clearProperties() {
    List.of("sim.seed", "sim.firstSeed", "sim.seeds", "sim.scale").forEach(System::clearProperty);
  }

  @Test
  void theMoreSpecificPropertyWins() {
    assertThat(Seeds.range(2)).containsExactly(1L, 2L);
    System.setProperty("sim.firstSeed", "10");
    System.setProperty("sim.scale", "2");
    assertThat(Seeds.range(2)).containsExactly(10L, 11L, 12L, 13L);
    System.setProperty("sim.seeds", "3");
    assertThat(Seeds.range(2)).containsExactly(10L, 11L, 12L);
    System.setProperty("sim.seed", "7");
    assertThat(Seeds.range(2)).containsExactly(7L);
  }

  @Test
  void rejectsAnEmptyRangeAndAMistypedSeed() {
    System.setProperty("sim.seeds", "0");
    assertThatThrownBy(() -> Seeds.count(2)).hasMessageContaining("at least 1");
    System.setProperty("sim.seed", "7,");
    assertThatThrownBy(Seeds::first).hasMessage("sim.seed must be an integer, but is '7,'");
  }

  @Test
  void namesTheSeedThatFails() {
    assertThatThrownBy(() -> Seeds.forEach(5, seed -> assertThat(seed).isLessThan(3)))
        .hasMessageEndingWith("-Dsim.seed=3");
  }
}
