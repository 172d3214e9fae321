package dev.trimaran.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class PortChoiceTest {

  @Test
  void onlyTheServiceWhosePortIsTakenMoves() {
    PortChoice ports = PortChoice.choose(3, 2379, port -> port != 6389);
    assertThat(ports.options())
        .containsExactly(
            "--port-base=2379",
            "--cache-port=6479",
            "--events-port=2113",
            "--cache-cluster-port=7001");
    assertThat(ports.taken()).containsExactly(6389);
  }

  @Test
  void theDashboardMovesWithThePortBase() {
    assertThat(PortChoice.choose(3, 2379, port -> port != 7090).options())
        .contains("--port-base=2479");
  }

  @Test
  void servicesNeverShareAPort() {
    assertThat(PortChoice.choose(3, 2379, port -> port >= 7000).options())
        .contains("--port-base=7079", "--cache-port=7179");
  }

  @Test
  void noFreePortIsAnError() {
    assertThatThrownBy(() -> PortChoice.choose(3, 2379, _ -> false))
        .hasMessageContaining("no free ports");
  }
}
