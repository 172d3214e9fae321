package dev.trimaran.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DurationSettingsTest {

  private static ServerConfig read(String... words) {
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, List.of(words), Map.of()));
  }

  @Test
  void aSettingThatNamesItsUnitAcceptsOtherUnits() {
    assertThat(read("--heartbeat-interval-ms=0.2s", "--election-timeout-ms=2s").raft())
        .isEqualTo(read("--heartbeat-interval-ms=200", "--election-timeout-ms=2000").raft());
  }

  @Test
  void rejectsADurationThatIsAFractionOfTheSettingsUnit() {
    assertThatThrownBy(() -> read("--roles=cache", "--cache-timeout-seconds=1500ms"))
        .hasMessageContaining("whole seconds");
  }
}
