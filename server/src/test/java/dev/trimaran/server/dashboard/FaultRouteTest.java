package dev.trimaran.server.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FaultRouteTest {

  private final FaultRoute route = new FaultRoute(Path.of("cluster"));

  @Test
  void passesOnlyTheGivenOptions() throws RejectedRequestException {
    assertThat(String.join(" ", route.arguments("cut", "n1", "n2", "10")))
        .isEqualTo("fault cut n1 --to n2 --for 10 --dir cluster");
    assertThat(String.join(" ", route.arguments("heal", "", "", "")))
        .isEqualTo("fault heal --dir cluster");
  }

  @Test
  void rejectsAnInvalidPeerOrDuration() {
    assertThatThrownBy(() -> route.arguments("cut", "n1", "--help", ""))
        .hasMessageContaining("a node name");
    assertThatThrownBy(() -> route.arguments("cut", "n1", "", "-1"))
        .hasMessageContaining("from 1 to 3600");
  }
}
