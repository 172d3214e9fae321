package dev.trimaran.benchmarks.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class CompilerMeterTest {
  /** If a JDK renamed these threads, every measurement would count as warm. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void findsTheCompilerThreadsOfThisJvm() {
    var threads = CompilerMeter.secondsByThread(List.of(ProcessHandle.current().pid()));
    assertThat(threads.values()).anyMatch(seconds -> seconds > 0);
  }
}
