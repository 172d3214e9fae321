package dev.trimaran.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class ProgressLineTest {

  /** Returns the output of a short operation, with {@code |} wherever the line is erased. */
  private static String shown(boolean terminal, OutputFormat format) {
    var bytes = new ByteArrayOutputStream();
    var stream = new PrintStream(bytes, true, UTF_8);
    var console = new Console(InputStream.nullInputStream(), stream, stream, terminal);
    try (var line = new ProgressLine(new Output(console, format))) {
      line.step("started");
      line.count("scanning", 1200, ProgressListener.UNKNOWN, Unit.KEYS);
      line.note("warning");
      line.count("copying", 1000, 2000, Unit.BYTES);
    }
    return bytes.toString(UTF_8).replace(System.lineSeparator(), "\n").replace("\r\u001b[K", "|");
  }

  @Test
  void erasesTheLineBeforeANoteAndAtTheEnd() {
    assertThat(shown(true, OutputFormat.table))
        .startsWith("started\n|scanning: 1,200 keys|warning\n|copying [###############---")
        .contains("50 %  1.0 kB of 2.0 kB")
        .endsWith("|");
  }

  @Test
  void omitsProgressWithoutATerminalOrWithJsonOutput() {
    assertThat(shown(false, OutputFormat.table)).isEqualTo("warning\n");
    assertThat(shown(true, OutputFormat.json)).isEqualTo("warning\n");
  }
}
