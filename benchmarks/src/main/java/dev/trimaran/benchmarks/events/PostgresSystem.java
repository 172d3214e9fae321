package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.process.ProgramVersion;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * PostgreSQL used as an event store. The table has a unique key on stream and version, so an append
 * with an expected revision is a single insert. With PostgreSQL's default settings, every commit is
 * synced to disk before it is acknowledged.
 */
final class PostgresSystem implements EventSystem {

  /** The location of the executables on Debian. */
  private static final String BINARIES = "/usr/lib/postgresql/15/bin";

  private final ServerGroup group;
  private final PostgresServers servers;
  private EventsPlan plan = EventsPlan.none();
  private int runs;

  private PostgresSystem(ServerGroup group, PostgresServers servers) {
    this.group = group;
    this.servers = servers;
  }

  /**
   * Returns the locally installed PostgreSQL.
   *
   * @param binaries the directory of the executables, or empty for Debian's location
   * @param standbys the number of standbys, one of which must sync each commit before it is
   *     acknowledged
   */
  static EventProgram program(String name, String binaries, int standbys) throws IOException {
    Path directory = Path.of(binaries.isEmpty() ? BINARIES : binaries);
    String server = directory.resolve("postgres").toString();
    if (!Files.isExecutable(Path.of(server))) {
      throw new IOException(
          server
              + " was not found, but is needed as a baseline; install it (Debian: apt-get install"
              + " postgresql-15), specify its directory with --postgres PATH, or pass --rivals"
              + " without postgres");
    }
    String version = ProgramVersion.firstLine(List.of(server, "--version"));
    return new EventProgram(
        name, version + ", standbys: " + standbys, () -> start(directory, standbys));
  }

  private static PostgresSystem start(Path binaries, int standbys)
      throws IOException, InterruptedException {
    ServerGroup group = ServerGroup.temporary("bench-postgres");
    var system = new PostgresSystem(group, new PostgresServers(binaries, group));
    try {
      system.servers.start(PostgresEvents.SCHEMA, standbys);
      return system;
    } catch (IOException | InterruptedException | RuntimeException e) {
      group.keepFiles();
      system.close();
      throw e;
    }
  }

  @Override
  public boolean supports(EventRow row) {
    return true;
  }

  @Override
  public void fill(EventsPlan newPlan) throws IOException {
    this.plan = newPlan;
    try (Connection connection = servers.connect()) {
      var appends = new PostgresEvents.Appends(connection, newPlan.dataBytes());
      for (int i = 0; i < newPlan.filledStreams(); i++) {
        appends.append(RequestFields.stream("filled", i), 0, EventsPlan.STREAM_EVENTS);
      }
      try (Statement statement = connection.createStatement()) {
        connection.setAutoCommit(true);
        statement.execute("vacuum analyze events");
      }
    } catch (SQLException e) {
      throw new IOException("filling: " + e.getMessage(), e);
    }
  }

  @Override
  public LoadResult run(EventRow row, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws IOException, InterruptedException {
    runs++;
    List<Connection> connections = new ArrayList<>();
    try {
      List<ClosedLoop.Call> calls = new ArrayList<>();
      for (int client = 0; client < row.clients(); client++) {
        Connection connection = servers.connect();
        connections.add(connection);
        calls.add(call(row, connection, RequestFields.stream("run" + runs, client)));
      }
      return new ClosedLoop().run(calls, ramp, window, probe);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      for (Connection connection : connections) {
        close(connection);
      }
    }
  }

  private ClosedLoop.Call call(EventRow row, Connection connection, String stream)
      throws SQLException {
    return switch (row.kind()) {
      case APPEND -> {
        var appends = new PostgresEvents.Appends(connection, plan.dataBytes());
        long[] next = {0};
        yield () -> {
          appends.append(stream, next[0], row.events());
          next[0] += row.events();
          return true;
        };
      }
      case READ -> {
        var reads = new PostgresEvents.StreamReads(connection, plan.filledStreams());
        yield () -> reads.read() == row.events();
      }
      case CATCH_UP -> {
        var reads = new PostgresEvents.LogReads(connection, row.events());
        yield () -> reads.read() == row.events();
      }
    };
  }

  private static void close(Connection connection) throws IOException {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IOException("closing a connection: " + e.getMessage(), e);
    }
  }

  @Override
  public List<Long> pids() {
    return servers.pids();
  }

  @Override
  public Path keepFiles() {
    return group.keepFiles();
  }

  @Override
  public void close() {
    servers.stop();
    group.close();
  }
}
