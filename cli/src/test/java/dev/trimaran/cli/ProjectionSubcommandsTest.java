package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import dev.trimaran.io.loopback.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code trimaran proj} without an event store. */
class ProjectionSubcommandsTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir private Path directory = Path.of("");

  private int run(String... args) {
    return new Cli(new Console(InputStream.nullInputStream(), stream(out), stream(err), false))
        .run(args);
  }

  private static PrintStream stream(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }

  private String database() {
    return "jdbc:sqlite:" + directory.resolve("read-models.db");
  }

  private Path described(String sql) throws IOException {
    return Files.writeString(directory.resolve("model.sql"), sql);
  }

  @Test
  void aDatabaseWithoutProjectionsHasAnEmptyList() throws IOException {
    Files.createFile(directory.resolve("read-models.db"));
    assertThat(run("proj", "list", "--db", database(), "-o", "json")).isZero();
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("{\"projections\":[]}");
  }

  @Test
  void aMissingDatabaseIsReportedAndNotCreated() throws IOException {
    String name = directory.resolve("typo").toString();
    for (String url :
        new String[] {
          "jdbc:sqlite:" + name,
          "jdbc:sqlite:file:" + name + "?cache=shared",
          "jdbc:h2:" + name,
          "jdbc:h2:file:" + name + ";MODE=PostgreSQL"
        }) {
      assertThat(run("proj", "list", "--db", url)).as(url).isEqualTo(4);
    }
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("there is no database " + name);
    try (var files = Files.list(directory)) {
      assertThat(files).isEmpty();
    }
  }

  @Test
  void aMissingProjectionOrFileGivesExitCode4() throws IOException {
    Files.createFile(directory.resolve("read-models.db"));
    assertThat(run("proj", "explain", "balances", "--db", database())).isEqualTo(4);
    assertThat(run("proj", "reset", "balances", "--db", database())).isEqualTo(4);
    assertThat(run("proj", "run", "nothing.sql", "--db", database())).isEqualTo(4);
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("there is no projection balances");
  }

  @Test
  void errorsDoNotRevealDatabasePasswords() throws SQLException {
    String secret = "jdbc:h2:" + directory.resolve("h2") + ";USER=sa;PASSWORD=hush";
    DriverManager.getConnection(secret).close();
    assertThat(run("proj", "explain", "balances", "--db", secret)).isEqualTo(4);
    assertThat(run("proj", "list", "--db", "jdbc:none:x?password=hush&user=sa")).isEqualTo(1);
    assertThat(err.toString(StandardCharsets.UTF_8))
        .contains("PASSWORD=***", "no JDBC driver accepts the URL jdbc:none:x:")
        .doesNotContain("hush");
  }

  @Test
  void rejectsAFileWithoutAProjectionHeader() throws IOException {
    Path file = described("SELECT 1;");
    assertThat(run("proj", "run", file.toString(), "--db", database())).isEqualTo(1);
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("-- projection NAME");
  }

  @Test
  @Tag("slow")
  void anUnreachableEventStoreGivesExitCode3() throws IOException {
    Path file = described("-- projection none\n-- on Opened\nSELECT 1;");
    String[] line = {
      "proj",
      "run",
      file.toString(),
      "--db",
      database(),
      "--endpoints",
      "127.0.0.1:" + FreePorts.pick(),
      "--timeout",
      "0.5"
    };
    assertThat(run(line)).isEqualTo(3);
  }
}
