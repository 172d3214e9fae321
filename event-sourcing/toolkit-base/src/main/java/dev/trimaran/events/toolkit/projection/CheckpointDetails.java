package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Versions;
import dev.trimaran.events.toolkit.worker.history.History;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The part of a checkpoint that releases before 0.5.0 did not store. A row of {@code
 * trimaran_checkpoint_details} counts only while it has the epoch of its checkpoint, because those
 * releases changed the epoch but kept the row.
 *
 * @param types see {@link Coverage}, also for {@code missed}
 * @param reading null if release 0.5.0 wrote the row
 */
record CheckpointDetails(
    List<String> types,
    Map<String, Long> missed,
    @Nullable History history,
    @Nullable Reading reading) {

  /**
   * How an owner reads events.
   *
   * @param versions see {@link Versions}
   * @param converted see {@link SqlHandlers#dependsOnConversions}
   */
  record Reading(Map<String, Integer> versions, boolean converted) {
    static Reading of(ProjectionTask task) {
      EventSerializer events = task.context().events();
      return new Reading(
          task.projection().versions(events).byType(),
          task.projection().sql().dependsOnConversions(events));
    }
  }

  static CheckpointDetails of(Coverage coverage, @Nullable History history, Reading reading) {
    return new CheckpointDetails(coverage.types(), coverage.missed(), history, reading);
  }

  /** Assumes that release 0.5.0 has no upcasters, because a needless handover is harmless. */
  Versions ownerVersions() {
    return reading == null ? Versions.of(types, type -> 1) : new Versions(reading.versions);
  }

  /** One partition's checkpoint, with its details unless it has none. */
  record Row(long position, @Nullable CheckpointDetails details) {

    Coverage coverage(List<String> assumedTypes) {
      return details == null
          ? Coverage.at(position, assumedTypes)
          : new Coverage(position, details.types, details.missed);
    }

    boolean isConverted() {
      return details != null && details.reading != null && details.reading.converted;
    }

    @Nullable History history() {
      return details == null ? null : details.history;
    }
  }

  /** Returns the checkpoints of a generation, ordered by partition. */
  static List<Row> read(Connection db, Ownership owner) throws SQLException {
    return Database.query(
        db,
        """
        SELECT c.next_position, d.details FROM trimaran_checkpoints c
        LEFT JOIN trimaran_checkpoint_details d ON d.projection = c.projection
          AND d.generation = c.generation AND d.part = c.part AND d.epoch = c.epoch
        WHERE c.projection = ? AND c.generation = ? ORDER BY c.part\
        """,
        row -> {
          String json = row.getString(2);
          return new Row(
              row.getLong(1),
              json == null ? null : JsonMapper.shared().readValue(json, CheckpointDetails.class));
        },
        owner.projection(),
        owner.generation());
  }

  String json() {
    return JsonMapper.shared().writeValueAsString(this);
  }

  /** Stores these details. The transaction must have locked the partition's checkpoint. */
  void write(Connection db, Ownership owner, int part) throws SQLException {
    Object[] values = {owner.epoch(), json(), owner.projection(), owner.generation(), part};
    String update =
        """
        UPDATE trimaran_checkpoint_details SET epoch = ?, details = ?
        WHERE projection = ? AND generation = ? AND part = ?\
        """;
    if (Database.update(db, update, values) == 0) {
      Database.update(
          db,
          "INSERT INTO trimaran_checkpoint_details (epoch, details, projection, generation, part)"
              + " VALUES (?, ?, ?, ?, ?)",
          values);
    }
  }

  /**
   * Records a new owner's event types and versions, and returns the types that only its predecessor
   * followed.
   */
  static List<String> adopt(Connection db, ProjectionTask task) throws SQLException {
    Ownership owner = task.owner();
    EventSerializer events = task.context().events();
    List<String> types = task.projection().types(events);
    if (!ProjectionRegistry.lockIfOwned(db, owner)) {
      throw new FencedException(owner);
    }
    List<Row> rows = read(db, owner);
    task.projection().sql().requireConversions(owner.projection(), events, rows);
    for (int part = 0; part < rows.size(); part++) {
      Row row = rows.get(part);
      Coverage before = row.coverage(types);
      History history = row.history();
      of(
              before.adopt(types, row.position()),
              history == null || before.types().equals(types) ? history : history.forOtherQuery(),
              Reading.of(task))
          .write(db, owner, part);
    }
    return rows.getFirst().coverage(types).types().stream()
        .filter(type -> !types.contains(type))
        .toList();
  }
}
