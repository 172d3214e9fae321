package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultRequestsTest {

  @Test
  void repliesWithOneLineToEachRequest(@TempDir Path directory) {
    var in = new ByteArrayInputStream("kill\ncut n1 --for 9999\n".getBytes(UTF_8));
    var replies = new ByteArrayOutputStream();
    var out = new PrintStream(replies, true, UTF_8);
    new FaultRequests(directory.toString()).serve(new Console(in, out, out, false));
    assertThat(replies.toString(UTF_8).lines())
        .allSatisfy(line -> assertThat(line).startsWith("reply {").contains("\"exit\":2"))
        .satisfiesExactly(
            line -> assertThat(line).contains("requires a node"),
            line -> assertThat(line).contains("from 1 to 3600"));
  }
}
