package dev.trimaran.operations.local.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.operations.local.layout.Layout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortCheckTest {
  private final int base = FreePorts.pickBase();
  private final Layout layout = new Layout(1, "127.0.0.1", base, 0, 0);

  private static ServerSocket listen(String host, int port) throws IOException {
    InetAddress address = InetAddress.getByName(host);
    assumeTrue(
        address.isAnyLocalAddress() || NetworkInterface.getByInetAddress(address) != null,
        "this machine has no address " + host);
    return new ServerSocket(port, 50, address);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "0.0.0.0", "::1"})
  void rejectsAPortOnWhichAnotherProgramListens(String host) throws IOException {
    try (var other = listen(host, base)) {
      assertThat(PortCheck.isFree(other.getLocalPort())).isFalse();
      assertThatThrownBy(() -> PortCheck.requireFree(layout, layout.members()))
          .hasFieldOrPropertyWithValue("code", "PORT_TAKEN")
          .hasMessageContaining("port " + base + " of n1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "0.0.0.0", "::1"})
  void theDashboardPortIsCheckedToo(String host) throws IOException {
    try (var other = listen(host, layout.dashboardPort(layout.member(1)))) {
      assertThatThrownBy(() -> PortCheck.requireDashboards(layout, layout.members()))
          .hasMessageContaining("port " + other.getLocalPort() + " of n1 (dashboard)");
    }
  }

  @Test
  void checkingAFreePortLeavesItFree() {
    PortCheck.requireFree(layout, layout.members());
    assertThat(PortCheck.isFree(base)).isTrue();
  }
}
