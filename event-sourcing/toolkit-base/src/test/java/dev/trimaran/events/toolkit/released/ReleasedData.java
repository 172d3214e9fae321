package dev.trimaran.events.toolkit.released;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A log and the tables of a read model as text: a line for each event, a statement for each table
 * and row. {@link #main} writes them with the classes of the release that is on the class path:
 *
 * <pre>
 *   java -cp RELEASE:test-classes dev.trimaran.events.toolkit.released.ReleasedData DIRECTORY
 * </pre>
 */
final class ReleasedData {

  private static final JsonMapper JSON = new JsonMapper();

  private ReleasedData() {}

  /** Writes {@code log.jsonl} and {@code readmodel.sql} into a directory. */
  public static void main(String[] directory) throws Exception {
    Path target = Path.of(directory[0]);
    var log = new MemoryEventLog();
    History.happen(log);
    Files.write(target.resolve("log.jsonl"), lines(log));

    Path file = Files.createTempDirectory("released").resolve("readmodel.db");
    var database = new JdbcDatabase("jdbc:sqlite:" + file);
    var hasty = Options.DEFAULT.withPoison(Backoff.NONE);
    var events = History.store(log).events();
    var projector = Projector.of(log, events, database, hasty, InstantSource.system());
    try (var running = projector.inline(History.BILLS)) {
      running.await(log.read(Read.matching(EventQuery.ALL)).last(), Duration.ofMinutes(1));
    }
    Files.write(target.resolve("readmodel.sql"), statements(database));
  }

  // ---- the log

  static List<String> lines(MemoryEventLog log) {
    List<String> lines = new ArrayList<>();
    for (RecordedEvent event : log.read(Read.matching(EventQuery.ALL)).events()) {
      var line = JSON.createObjectNode().put("position", event.position());
      line.put("stream", event.stream()).put("type", event.type());
      line.put("id", event.id().toString());
      line.put("data", new String(event.event().data(), StandardCharsets.UTF_8));
      line.put("metadata", new String(event.event().metadata(), StandardCharsets.UTF_8));
      line.set("tags", JSON.valueToTree(event.event().tags()));
      lines.add(JSON.writeValueAsString(line));
    }
    return lines;
  }

  /** Returns a log with the events that a release wrote, at their original positions. */
  static MemoryEventLog log(String release) throws IOException {
    return log(release, "log.jsonl");
  }

  static MemoryEventLog log(String release, String file) throws IOException {
    var log = new MemoryEventLog();
    long position = 0;
    for (String text : read(release, file)) {
      JsonNode line = JSON.readTree(text);
      for (; position < line.path("position").asLong(); position++) { // Gaps were system events.
        append(log, "$other", UUID.randomUUID(), JSON.readTree("{\"type\":\"$any\"}"));
      }
      append(
          log, line.path("stream").asString(), UUID.fromString(line.path("id").asString()), line);
      position++;
    }
    return log;
  }

  private static void append(MemoryEventLog log, String stream, UUID id, JsonNode line) {
    List<String> tags = new ArrayList<>();
    line.path("tags").forEach(tag -> tags.add(tag.asString()));
    var event =
        new ProposedEvent(
            id,
            line.path("type").asString(),
            ContentType.JSON,
            line.path("data").asString("").getBytes(StandardCharsets.UTF_8),
            line.path("metadata").asString("").getBytes(StandardCharsets.UTF_8),
            tags);
    log.append(Append.to(stream, ExpectedRevision.ANY, List.of(event)));
  }

  // ---- the tables

  private static List<String> statements(JdbcDatabase database) throws SQLException {
    List<String> all = new ArrayList<>();
    try (Connection db = database.getConnection();
        Statement one = db.createStatement()) {
      List<String> tables = new ArrayList<>();
      try (ResultSet schema =
          one.executeQuery(
              "SELECT sql, name, type FROM sqlite_master WHERE sql IS NOT NULL ORDER BY rowid")) {
        while (schema.next()) {
          all.add(schema.getString(1).replaceAll("\\s+", " "));
          if (schema.getString(3).equals("table")) {
            tables.add(schema.getString(2));
          }
        }
      }
      for (String table : tables) {
        try (ResultSet rows = one.executeQuery("SELECT * FROM " + table)) {
          while (rows.next()) {
            List<String> values = new ArrayList<>();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
              Object value = rows.getObject(i);
              values.add(
                  value instanceof Number
                      ? value.toString()
                      : "'" + String.valueOf(value).replace("'", "''") + "'");
            }
            all.add("INSERT INTO " + table + " VALUES (" + String.join(", ", values) + ")");
          }
        }
      }
    }
    return all;
  }

  /** Restores a release's tables into a new database. */
  static void tables(String release, JdbcDatabase database) throws IOException, SQLException {
    try (Connection db = database.getConnection();
        Statement one = db.createStatement()) {
      for (String statement : read(release, "readmodel.sql")) {
        one.executeUpdate(statement);
      }
    }
  }

  private static List<String> read(String release, String name) throws IOException {
    try (var file = Files.newInputStream(Path.of("src/test/resources/released", release, name));
        var in = name.endsWith(".gz") ? new GZIPInputStream(file) : file) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }
}
