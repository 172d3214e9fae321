package dev.trimaran.cache.node.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessInfoTest {
  @Test
  void withoutProcAllCpuTimeIsUserTime(@TempDir Path directory) {
    Path missing = directory.resolve("stat");
    int user = ProcessInfo.USER_TIME_FIELD;
    assertThat(Double.parseDouble(ProcessInfo.cpuSeconds(missing, user))).isPositive();
    assertThat(ProcessInfo.cpuSeconds(missing, user + 1)).isEqualTo("0.000000");
  }
}
