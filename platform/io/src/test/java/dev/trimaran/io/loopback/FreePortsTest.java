package dev.trimaran.io.loopback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class FreePortsTest {

  @Test
  void portsAreDistinctAndBelowTheEphemeralRange() {
    assertThat(FreePorts.pick(500))
        .hasSize(500)
        .doesNotHaveDuplicates()
        .allMatch(port -> port < 32_768);
  }

  @Test
  void singlePortsAndPortBasesDoNotOverlap() {
    int base = FreePorts.pickBase();
    assertThat(base % 100).isZero();
    assertThat(FreePorts.pickBase()).isNotEqualTo(base);
    assertThat(FreePorts.pick(100)).allMatch(port -> port % 10 >= 5);
  }

  @Test
  void aBoundPortIsNotFree() throws IOException {
    try (var taken = new ServerSocket(FreePorts.pick(), 1, InetAddress.getLoopbackAddress())) {
      assertThat(FreePorts.isFree(taken.getLocalPort())).isFalse();
    }
  }

  @Test
  void aPortReservationIsExclusiveUntilItsOwnerReplacesIt() {
    int lockPorts = FreePorts.pickBase();
    var first = new Reservations(lockPorts, 2, 1);
    var second = new Reservations(lockPorts, 2, 1);
    assertThat(first.reserve(number -> number == 0)).isZero();
    assertThatThrownBy(() -> second.reserve(number -> number == 0))
        .hasMessageContaining("run fewer test JVMs");
    assertThat(first.reserve(number -> true)).isOne();
    assertThat(second.reserve(number -> true)).isZero();
    Reference.reachabilityFence(first);
  }
}
