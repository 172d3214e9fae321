package dev.trimaran.cli.projection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cli.output.Console;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.io.loopback.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RebuildCommandTest {

  @TempDir private Path directory = Path.of("");

  @Test
  void rejectsRebuildingAProjectionThatDoesNotExist() throws Exception {
    Path file = directory.resolve("seen.sql");
    Files.writeString(file, "-- projection seen\n-- on Opened\nSELECT 1;\n");
    var out = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
    var command = new RebuildCommand();
    command.attach(new Console(InputStream.nullInputStream(), out, out, false));
    Path empty = Files.createFile(directory.resolve("seen.db")); // SQLite's empty database
    String database = "jdbc:sqlite:" + empty;
    new CommandLine(command)
        .parseArgs(
            file.toString(), "--db", database, "--endpoints", "127.0.0.1:" + FreePorts.pick());

    assertThatThrownBy(command::run)
        .isInstanceOf(TrimaranException.class)
        .hasMessageContaining("there is no projection seen");
  }
}
