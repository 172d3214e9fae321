package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detects tables that a rebuild would fill with other rows. */
final class OutdatedTables {
  private OutdatedTables() {}

  static boolean needRebuild(ProjectionContext context, Projection projection, Ownership current)
      throws SQLException {
    if (current.version() != projection.version()) {
      return current.version() < projection.version();
    }
    Database database = context.database();
    List<CheckpointDetails.Row> rows = database.read(db -> CheckpointDetails.read(db, current));
    return omittedEvent(context, projection, rows) != null
        || database.read(db -> hasLateEvents(db, projection, current));
  }

  /** Returns whether a retry has changed the order of streams that are not independent. */
  static boolean hasLateEvents(Connection db, Projection projection, Ownership current)
      throws SQLException {
    return !projection.hasIndependentStreams(1) && Notes.isLate(db, current);
  }

  /**
   * Throws if the checkpoints have passed an event of a type that the projection has gained. The
   * caller must not hold a connection, because the log may use the same pool.
   */
  static void requireAllTypes(
      ProjectionContext context, Projection projection, List<CheckpointDetails.Row> rows) {
    RecordedEvent omitted = omittedEvent(context, projection, rows);
    if (omitted != null) {
      throw ProjectionException.ofAddedType(projection.name(), omitted.type(), omitted.position());
    }
  }

  /** A type that a rollback has dropped is not gained again, because its events are delivered. */
  private static @Nullable RecordedEvent omittedEvent(
      ProjectionContext context, Projection projection, List<CheckpointDetails.Row> rows) {
    if (rows.isEmpty()) {
      return null;
    }
    List<String> types = projection.types(context.events());
    Coverage stored = rows.getFirst().coverage(types);
    List<String> gained =
        types.stream()
            .filter(type -> !stored.types().contains(type) && !stored.missed().containsKey(type))
            .toList();
    long end = rows.stream().mapToLong(CheckpointDetails.Row::position).max().orElseThrow();
    return gained.isEmpty() ? null : firstEvent(context, gained, end);
  }

  /** Returns the first event that has one of the types and precedes a position, or null. */
  static @Nullable RecordedEvent firstEvent(
      ProjectionContext context, List<String> types, long end) {
    var query = new EventQuery(List.of(new EventQuery.Item(types, List.of())));
    for (long from = 0; from < end; ) {
      Page page = context.log().read(Read.matching(query).from(from).atMost(1).upToDate());
      if (!page.events().isEmpty()) {
        return page.events().getFirst().position() < end ? page.events().getFirst() : null;
      }
      from = page.end() ? end : page.next();
    }
    return null;
  }
}
