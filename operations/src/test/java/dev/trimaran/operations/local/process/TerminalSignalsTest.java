package dev.trimaran.operations.local.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.ChildJvm;
import dev.trimaran.testsupport.Signals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
class TerminalSignalsTest {
  private static final int EXIT_AFTER_SIGTERM = 128 + 15;

  /** Echoes its input. */
  static final class Node {
    public static void main(String[] args) throws IOException {
      System.in.transferTo(System.out);
    }
  }

  private static void assertResponds(Process node) throws IOException {
    node.getOutputStream().write("ping\n".getBytes(UTF_8));
    node.getOutputStream().flush();
    assertThat(node.inputReader(UTF_8).lines().anyMatch("ping"::equals)).isTrue();
  }

  @Test
  void withoutSetsidANodeIgnoresTheTerminalButCanBeStopped() throws Exception {
    List<String> command = new ArrayList<>(Spawner.IGNORE_TERMINAL_SIGNALS);
    command.addAll(ChildJvm.java(Node.class.getName(), "32m"));
    Process node = new ProcessBuilder(command).start();
    try {
      assertResponds(node);
      for (String signal : List.of("INT", "HUP")) {
        Signals.send(signal, node);
        assertResponds(node);
      }
      Signals.send("TERM", node);
      assertThat(node.waitFor()).isEqualTo(EXIT_AFTER_SIGTERM);
    } finally {
      node.destroyForcibly();
    }
  }
}
