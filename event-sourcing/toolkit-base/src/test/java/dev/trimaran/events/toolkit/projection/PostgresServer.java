package dev.trimaran.events.toolkit.projection;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A PostgreSQL of the machine's own package, on a free port, gone with the test. */
final class PostgresServer implements AutoCloseable {

  private static final Path PACKAGES = Path.of("/usr/lib/postgresql");

  private final Path directory;
  private final int port;
  private final Process process;
  private int databases;

  private PostgresServer(Path directory, int port, Process process) {
    this.directory = directory;
    this.port = port;
    this.process = process;
  }

  /** Where the newest version's programs are. */
  static Optional<Path> binaries() throws IOException {
    if (!Files.isDirectory(PACKAGES)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(PACKAGES)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(bin -> Files.isExecutable(bin.resolve("postgres")))
          .max(Path::compareTo);
    }
  }

  static PostgresServer start(Path binaries, Path directory) throws Exception {
    Path data = directory.resolve("data");
    run(directory, binaries.resolve("initdb"), "-D", data, "-U", "test", "-A", "trust", "-N")
        .waitFor();
    int port = FreePorts.pick();
    Process process =
        run(
            directory,
            binaries.resolve("postgres"),
            "-D",
            data,
            "-p",
            port,
            "-h",
            "127.0.0.1",
            "-k",
            directory,
            "-c",
            "fsync=off"); // it is no test of the disk
    var server = new PostgresServer(directory, port, process);
    server.awaitServing();
    return server;
  }

  /** PostgreSQL refuses root, who therefore hands over to the user of Debian's package. */
  private static Process run(Path directory, Object... words) throws IOException {
    List<String> line = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      var users = directory.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(directory, users.lookupPrincipalByName("postgres"));
      line.addAll(
          List.of("setpriv", "--reuid", "postgres", "--regid", "postgres", "--clear-groups"));
    }
    for (Object word : words) {
      line.add(word.toString());
    }
    return new ProcessBuilder(line)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
        .start();
  }

  private void awaitServing() throws Exception {
    try {
      Await.that("PostgreSQL accepts connections")
          .failFast(() -> !process.isAlive())
          .ignoreExceptionsInstanceOf(SQLException.class)
          .untilAsserted(() -> DriverManager.getConnection(url("public")).close());
    } catch (RuntimeException e) {
      close();
      throw new IOException(
          "PostgreSQL did not start: " + Files.readString(directory.resolve("log")), e);
    }
  }

  private String url(String schema) {
    return String.format(
        Locale.ROOT,
        "jdbc:postgresql://127.0.0.1:%d/postgres?user=test&currentSchema=%s",
        port,
        schema);
  }

  /** An empty schema, which stands for a database and is there sooner. */
  JdbcDatabase newDatabase() throws SQLException {
    String name = "test" + databases++;
    try (Connection db = DriverManager.getConnection(url("public"))) {
      Dialect.execute(db, "CREATE SCHEMA " + name);
    }
    return new JdbcDatabase(url(name));
  }

  @Override
  public void close() throws InterruptedException {
    process.destroy(); // SIGTERM waits for clients, of which there are none by now
    if (!process.waitFor(10, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
    }
  }
}
