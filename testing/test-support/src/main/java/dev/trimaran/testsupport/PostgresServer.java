package dev.trimaran.testsupport;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.opentest4j.TestAbortedException;

/**
 * A PostgreSQL server from Debian's or Homebrew's package, on the loopback interface. The superuser
 * {@code test} needs no password. The test's module supplies the JDBC driver.
 */
public final class PostgresServer implements AutoCloseable {

  /** The directories that have a subdirectory for each installed version. */
  private static final List<String> PACKAGES =
      List.of("/usr/lib/postgresql", "/opt/homebrew/opt", "/usr/local/opt");

  private final Path directory;
  private final int port;
  private final ProcessBuilder command;
  private final AtomicInteger names = new AtomicInteger();
  private Process process;

  private PostgresServer(Path directory, int port, ProcessBuilder command) throws IOException {
    this.directory = directory;
    this.port = port;
    this.command = command;
    this.process = command.start();
  }

  /**
   * Starts an empty server. Skips the test if PostgreSQL is not installed, which fails in CI.
   *
   * @param directory a {@code @TempDir} itself, because the server may run as another user, who
   *     could not reach a subdirectory
   * @param port a port from {@code FreePorts}
   * @param settings server settings of the form {@code name=value}
   */
  public static PostgresServer start(Path directory, int port, String... settings)
      throws IOException, InterruptedException {
    String data = directory.resolve("data").toString();
    List<String> init = List.of("-D", data, "-Utest", "-Atrust", "-EUTF8", "--no-locale", "-N");
    if (command(directory, "initdb", init).start().waitFor() != 0) {
      throw new IOException("initdb failed: " + Files.readString(directory.resolve("log")));
    }
    return serve(directory, port, settings);
  }

  /** Starts a streaming standby of this server. The arguments are as for {@link #start}. */
  public PostgresServer standby(Path home, int ownPort) throws IOException, InterruptedException {
    run(home, "pg_basebackup", "-D", home.resolve("data").toString(), "-R", "-N", "-cfast");
    return serve(home, ownPort, "fsync=off");
  }

  /**
   * Runs a client program, such as {@code pg_dump}, against this server. It may write to {@code
   * home}.
   */
  public void run(Path home, String program, String... flags)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("-h127.0.0.1", "-p" + port, "-Utest"));
    arguments.addAll(List.of(flags));
    if (command(home, program, arguments).start().waitFor() != 0) {
      throw new IOException(program + " failed: " + Files.readString(home.resolve("log")));
    }
  }

  private static PostgresServer serve(Path directory, int port, String... settings)
      throws IOException, InterruptedException {
    String data = directory.resolve("data").toString();
    List<String> arguments = new ArrayList<>(List.of("-D", data, "-p" + port, "-h127.0.0.1"));
    arguments.add("--unix_socket_directories=");
    Stream.of(settings).map(setting -> "--" + setting).forEach(arguments::add);
    var server = new PostgresServer(directory, port, command(directory, "postgres", arguments));
    server.awaitServing();
    return server;
  }

  /**
   * Returns the directory of the newest version's programs, or skips the test like {@link #start}.
   * The environment variable {@code PG_BIN} selects another directory.
   */
  public static Path binaries() throws IOException {
    if (System.getenv("PG_BIN") != null) {
      return Path.of(System.getenv("PG_BIN"));
    }
    return PACKAGES.stream()
        .flatMap(parent -> Stream.ofNullable(new File(parent).listFiles()))
        .flatMap(Arrays::stream)
        .map(version -> version.toPath().resolve("bin"))
        .filter(bin -> Files.isExecutable(bin.resolve("postgres")))
        .max(Path::compareTo)
        .orElseThrow(PostgresServer::notInstalled);
  }

  private static RuntimeException notInstalled() {
    String message = "PostgreSQL is not installed (install it with apt or Homebrew, or set PG_BIN)";
    if (System.getenv("CI") != null) {
      return new IllegalStateException(message);
    }
    System.getLogger(PostgresServer.class.getName()).log(System.Logger.Level.WARNING, message);
    return new TestAbortedException(message);
  }

  /** PostgreSQL does not run as root, so root starts it as the user that Debian creates. */
  private static ProcessBuilder command(Path directory, String program, List<String> arguments)
      throws IOException {
    List<String> line = new ArrayList<>(List.of(binaries().resolve(program).toString()));
    if (System.getProperty("user.name").equals("root")) {
      var users = directory.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(directory, users.lookupPrincipalByName("postgres"));
      line.addAll(0, List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
    }
    line.addAll(arguments);
    return new ProcessBuilder(line)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()));
  }

  private void awaitServing() throws IOException, InterruptedException {
    try {
      Await.that("PostgreSQL accepts connections")
          .failFast(() -> !process.isAlive())
          .ignoreExceptionsInstanceOf(SQLException.class)
          .untilAsserted(() -> DriverManager.getConnection(url()).close());
    } catch (RuntimeException e) {
      close();
      throw new IOException("PostgreSQL did not start: " + log(), e);
    }
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return port;
  }

  /** Returns what the server has logged, including before a restart. */
  public String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }

  /** Returns the JDBC URL of the database {@code postgres}. The URL includes the user. */
  public String url() {
    return url("postgres");
  }

  private String url(String database) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=test";
  }

  /** Creates an empty database, and returns its JDBC URL. */
  public String newDatabase() throws SQLException {
    return url(create("DATABASE"));
  }

  /** Creates a schema, which is faster than a database, and returns a JDBC URL that selects it. */
  public String newSchema() throws SQLException {
    return url() + "&currentSchema=" + create("SCHEMA");
  }

  private String create(String kind) throws SQLException {
    String name = "test" + names.getAndIncrement();
    execute("CREATE " + kind + " " + name);
    return name;
  }

  /** Executes SQL in the database {@code postgres}. */
  public void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Sends SIGKILL to all processes of the server, which loses the WAL that is still in memory. */
  public void kill() throws IOException, InterruptedException {
    Signals.send("STOP", process); // A stopped postmaster starts no further processes.
    List<ProcessHandle> children = process.children().toList();
    children.forEach(ProcessHandle::destroyForcibly);
    // A new server does not start while an old process is attached to the shared memory.
    for (ProcessHandle child : children) {
      Await.until(
          "PostgreSQL process " + child.pid() + " has exited",
          () -> !child.isAlive() || isZombie(child));
    }
    process.destroyForcibly().waitFor();
  }

  private static boolean isZombie(ProcessHandle child) throws IOException {
    String pid = Long.toString(child.pid());
    if (OS.LINUX.isCurrentOs()) {
      return Files.readString(Path.of("/proc", pid, "status")).contains("(zombie)");
    }
    try (var state = new ProcessBuilder("ps", "-o", "stat=", "-p", pid).start().inputReader()) {
      return state.lines().anyMatch(line -> line.strip().startsWith("Z"));
    }
  }

  /** Shuts the server down if it is running, and starts it with the same data and port. */
  public void restart() throws IOException, InterruptedException {
    stop("INT");
    process = command.start();
    awaitServing();
  }

  /** Stops the server without waiting for its clients or for a checkpoint. */
  @Override
  public void close() throws IOException, InterruptedException {
    stop("QUIT");
  }

  private void stop(String signal) throws IOException, InterruptedException {
    if (process.isAlive()) {
      Signals.send(signal, process);
      if (!process.waitFor(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        kill();
      }
    }
  }
}
