package dev.trimaran.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.config.ServerConfig.Role;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeMemoryTest {

  @Test
  void warnsWithTheHeapThatTheRolesNeed() {
    assertThat(NodeMemory.warning(Set.of(Role.values()), 128 << 20).orElseThrow())
        .contains("need 256 MiB", "have 128 MiB", "-Xmx256m");
  }

  @Test
  void doesNotWarnAtTheDocumentedMinimums() {
    assertThat(NodeMemory.warning(Set.of(Role.values()), 256 << 20)).isEmpty();
    for (Role role : Role.values()) {
      assertThat(NodeMemory.warning(Set.of(role), 128 << 20)).isEmpty();
    }
  }
}
