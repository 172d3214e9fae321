package dev.trimaran.benchmarks.events;

import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/**
 * A PostgreSQL primary with optional standbys. If there are standbys, a commit is acknowledged once
 * the primary and one standby have synced it to disk. With two standbys, a commit is therefore as
 * durable as a write to a majority of a three-node cluster.
 */
final class PostgresServers {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final String USER = "bench";

  /** PostgreSQL refuses to run as root, so root starts it as the user that Debian creates. */
  private static final String SYSTEM_USER = "postgres";

  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final Path binaries;
  private final ServerGroup group;
  private int port;

  /**
   * Prepares the servers without starting them.
   *
   * @param binaries the directory of the PostgreSQL executables
   * @param group owns the processes, the data and the logs
   */
  PostgresServers(Path binaries, ServerGroup group) {
    this.binaries = binaries;
    this.group = group;
  }

  /**
   * Starts the servers with empty data directories and waits until all standbys are replicating.
   */
  void start(String schema, int standbys) throws IOException, InterruptedException {
    if (IS_ROOT) {
      var users = group.directory().getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(group.directory(), users.lookupPrincipalByName(SYSTEM_USER));
    }
    List<Integer> ports = FreePorts.pick(1 + standbys);
    port = ports.getFirst();
    create("initdb", "-D", data(0), "-U", USER, "-A", "trust", "--no-locale");
    serve(0, port);
    await("select 1", 1);
    execute(schema);
    for (int i = 1; i <= standbys; i++) {
      String primary = "host=127.0.0.1 port=" + port + " user=" + USER;
      create("pg_basebackup", "-D", data(i), "-d", primary, "-R", "-c", "fast");
      serve(i, ports.get(i));
    }
    if (standbys > 0) {
      execute("alter system set synchronous_standby_names = 'ANY 1 (*)'");
      execute("select pg_reload_conf()");
      await("select count(*) from pg_stat_replication where sync_state = 'quorum'", standbys);
    }
  }

  ServerGroup group() {
    return group;
  }

  private String data(int server) {
    return group.directory().resolve("data" + server).toString();
  }

  /** Runs a PostgreSQL program that creates a data directory. */
  private void create(String program, String... arguments) {
    group.run(command(program, arguments), START_TIMEOUT);
  }

  private void serve(int server, int listenPort) {
    Program postgres =
        command("postgres", "-D", data(server), "-p", Integer.toString(listenPort))
            .with("-h", "127.0.0.1", "-N", "300", "-k", group.directory().toString());
    group.server("server" + server).start(postgres);
  }

  private Program command(String program, String... arguments) {
    // setpriv replaces itself with the command, so the pid stays the same.
    String binary = binaries.resolve(program).toString();
    List<String> line =
        IS_ROOT
            ? List.of(
                "setpriv", "--reuid", SYSTEM_USER, "--regid", SYSTEM_USER, "--clear-groups", binary)
            : List.of(binary);
    return Program.of(program, line).with(arguments);
  }

  /** Does the maintenance that would otherwise run during the measurements. */
  void finishLoading() throws IOException {
    execute("vacuum analyze");
    execute("checkpoint");
  }

  /** Executes SQL on the primary, without a timeout. */
  void execute(String sql) throws IOException {
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IOException(sql + ": " + e.getMessage(), e);
    }
  }

  /** Waits until a query returns the given value. */
  private void await(String query, int answer) throws InterruptedException {
    group.await("\"" + query + "\" returns " + answer, START_TIMEOUT, () -> returns(query, answer));
  }

  private boolean returns(String query, int answer) {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() && row.getInt(1) == answer;
    } catch (SQLException _) {
      return false; // The server is still starting, or its log has the reason.
    }
  }

  /** Opens a connection to the primary. */
  Connection connect() throws SQLException {
    return DriverManager.getConnection(url() + "&reWriteBatchedInserts=true&socketTimeout=120");
  }

  /** Returns the JDBC URL of the primary. */
  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=" + USER;
  }

  /**
   * Stops the servers, because killed servers would leave their shared memory behind. The standbys
   * are stopped first, because a primary that is shutting down waits for its connected standbys.
   */
  void stop() {
    group.running().reversed().forEach(ServerProcess::shutDown);
  }
}
