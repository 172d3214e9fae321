package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a projection as stored in its database.
 *
 * @param version the version of the definition that built the tables
 * @param generation the number of the set of tables in use; each rebuild creates a new set
 * @param tables the table names that readers query
 * @param position the first position that has not been processed
 * @param parts the number of partitions (subsets of the streams), each of which has its own worker
 * @param quarantined the streams that are suspended because one of their events failed
 * @param effects the number of {@linkplain Effect side effects} that have not been delivered yet
 */
public record ProjectionState(
    String name,
    int version,
    int generation,
    List<String> tables,
    long position,
    int parts,
    List<Quarantined> quarantined,
    long effects) {

  private record Row(String name, int version, int generation) {}

  static List<ProjectionState> all(Connection db) throws SQLException {
    List<Row> rows =
        Database.query(
            db,
            "SELECT name, version, generation FROM trimaran_projections ORDER BY name",
            row -> new Row(row.getString(1), row.getInt(2), row.getInt(3)));
    List<ProjectionState> states = new ArrayList<>();
    for (Row row : rows) {
      long effects =
          Database.query(
                  db,
                  "SELECT COUNT(*) FROM trimaran_outbox WHERE projection = ? AND generation <= ?",
                  count -> count.getLong(1),
                  row.name(),
                  row.generation())
              .getFirst();
      states.add(
          new ProjectionState(
              row.name(),
              row.version(),
              row.generation(),
              Tables.tableNames(db, row.name(), row.generation()),
              ProjectionRegistry.lowestPosition(db, row.name()),
              ProjectionRegistry.positions(db, row.name(), row.generation()).size(),
              Quarantine.list(db, row.name(), row.generation()),
              effects));
    }
    return states;
  }
}
