package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.process.Executables;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * PostgreSQL used as an event store. The table has a unique key on stream and version, so an append
 * with an expected revision is a single insert. With PostgreSQL's default settings, every commit is
 * synced to disk before it is acknowledged.
 */
final class PostgresSystem implements EventSystem {

  /** The directory in which Debian installs each major version. */
  private static final File DEBIAN_VERSIONS = new File("/usr/lib/postgresql");

  private static final String REMEDY =
      "install PostgreSQL (Debian: apt-get install postgresql), or specify --postgres DIR";

  private final PostgresServers servers;
  private final int standbys;
  private EventData data;
  private int runs;

  /** Prepares the system. If there are standbys, one of them must sync each commit. */
  PostgresSystem(PostgresServers servers, int standbys, EventData data) {
    this.servers = servers;
    this.standbys = standbys;
    this.data = data;
  }

  /** Returns the directory of the executables of the newest installed version. */
  static Path newest() throws IOException {
    List<Path> candidates = new ArrayList<>();
    Executables.find("postgres").ifPresent(server -> candidates.add(server.toAbsolutePath()));
    for (File each : Objects.requireNonNullElse(DEBIAN_VERSIONS.listFiles(), new File[0])) {
      Executables.find(each + "/bin/postgres").ifPresent(candidates::add);
    }
    var byMajorVersion = new TreeMap<Integer, Path>();
    for (Path server : candidates) {
      Path binaries = server.toRealPath().resolveSibling("");
      byMajorVersion.putIfAbsent(
          Integer.valueOf(version(binaries).replaceFirst("\\D*(\\d+).*", "$1")), binaries);
    }
    if (byMajorVersion.isEmpty()) {
      throw new IOException("postgres was not found; " + REMEDY);
    }
    return byMajorVersion.lastEntry().getValue();
  }

  static String version(Path binaries) throws IOException {
    return Executables.version(binaries.resolve("postgres").toString(), REMEDY);
  }

  @Override
  public void start() throws IOException, InterruptedException {
    servers.start(PostgresEvents.SCHEMA, standbys);
  }

  @Override
  public void fill() throws IOException {
    fillFrom(0);
  }

  @Override
  public void grow(EventData larger) throws IOException {
    int existing = data.filledStreams();
    data = larger;
    fillFrom(existing);
  }

  private void fillFrom(int firstStream) throws IOException {
    try (Connection connection = servers.connect()) {
      var appends = new PostgresEvents.Appends(connection, data.dataBytes());
      for (int i = firstStream; i < data.filledStreams(); i++) {
        appends.append(RequestFields.stream("filled", i), 0, EventData.STREAM_EVENTS);
      }
      servers.finishLoading();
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
        var appends = new PostgresEvents.Appends(connection, data.dataBytes());
        long[] next = {0};
        yield () -> {
          appends.append(stream, next[0], row.events());
          next[0] += row.events();
          return true;
        };
      }
      case CONDITION -> throw new IllegalArgumentException("unsupported workload: " + row.name());
      case READ -> PostgresEvents.streamRead(connection, data.filledStreams(), row.events());
      case CATCH_UP -> PostgresEvents.logRead(connection, row.events());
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
  public void close() {
    servers.stop();
  }
}
