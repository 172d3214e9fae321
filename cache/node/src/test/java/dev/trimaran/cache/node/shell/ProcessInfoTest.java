package dev.trimaran.cache.node.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessInfoTest {
  @Test
  void withoutProcAllCpuTimeIsUserTime(@TempDir Path directory) {
    Path missing = directory.resolve("stat");
    assertThat(Double.parseDouble(ProcessInfo.cpuSeconds(missing).get(0))).isPositive();
    assertThat(ProcessInfo.cpuSeconds(missing).get(1)).isEqualTo("0.000000");
  }
}
