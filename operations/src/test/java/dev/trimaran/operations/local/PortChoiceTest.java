package dev.trimaran.operations.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class PortChoiceTest {

  @Test
  void onlyTheServiceWhosePortIsTakenMoves() {
    PortChoice ports = PortChoice.choose(3, 2379, port -> port != 6389);
    assertThat(ports).isEqualTo(new PortChoice(2379, 6479, 2113, 7001, List.of(6389)));
  }

  @Test
  void theDashboardMovesWithThePortBase() {
    assertThat(PortChoice.choose(3, 2379, port -> port != 7090).portBase()).isEqualTo(2479);
  }

  @Test
  void servicesNeverShareAPort() {
    assertThat(PortChoice.choose(3, 2379, port -> port >= 7000))
        .returns(7079, PortChoice::portBase)
        .returns(7179, PortChoice::cachePort);
  }

  @Test
  void noFreePortIsAnError() {
    assertThatThrownBy(() -> PortChoice.choose(3, 2379, _ -> false))
        .hasMessageContaining("no free ports");
  }
}
