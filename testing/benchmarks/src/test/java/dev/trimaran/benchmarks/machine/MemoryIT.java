package dev.trimaran.benchmarks.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs ps")
class MemoryIT {
  @Test
  void psReportsTheResidentMemoryInBytes() throws IOException {
    long pid = ProcessHandle.current().pid();
    long expected = Memory.resident(pid);
    assertThat(Memory.residentFromPs(pid)).isBetween(expected / 4, expected * 4);
  }
}
