package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Moves a partition's checkpoint and stores its details, which begins a batch's transaction. On
 * PostgreSQL, one round trip also sets the transaction's timeouts, and detects a standby and {@link
 * HiddenRows}.
 *
 * @param lockTimeout null to keep the database's setting
 */
record CheckpointUpdate(ProjectionTask task, int part, @Nullable Duration lockTimeout) {

  private static final String ADVANCE =
      """
      UPDATE trimaran_checkpoints SET next_position = ?
      WHERE projection = ? AND generation = ? AND part = ? AND epoch = ?
        AND next_position = ?\
      """;

  private static final String ADVANCE_WITH_DETAILS =
      """
      WITH moved AS (%s RETURNING *)
      INSERT INTO trimaran_checkpoint_details (epoch, details, projection, generation, part)
      SELECT epoch, ?, projection, generation, part FROM moved
      ON CONFLICT (projection, generation, part)
        DO UPDATE SET epoch = excluded.epoch, details = excluded.details\
      """
          .formatted(ADVANCE);

  /**
   * Throws a {@link FencedException} unless the checkpoint is the owner's, and at {@code from}.
   *
   * @param tables the projection's tables in which this transaction must see every row
   */
  void execute(ReadModel rows, long from, long to, CheckpointDetails details, List<String> tables)
      throws SQLException {
    Connection db = rows.connection();
    Ownership owner = task.owner();
    Object[] values = {to, owner.projection(), owner.generation(), part, owner.epoch(), from};
    if (task.context().database().dialect(db) == Dialect.POSTGRESQL) {
      List<String> physical =
          tables.stream().map(each -> each + "_g" + owner.generation()).toList();
      for (String secured : advanceWithDetails(db, values, details, physical)) {
        if (HiddenRows.arePossible(db, secured, List.of("SELECT", "UPDATE", "DELETE"))) {
          throw ProjectionException.ofHiddenRows(owner.projection(), secured);
        }
      }
    } else {
      requireMoved(rows.execute(ADVANCE, values));
      details.write(db, owner, part);
    }
  }

  private void requireMoved(int checkpoints) throws FencedException {
    if (checkpoints == 0) {
      throw new FencedException(task.owner());
    }
  }

  /** Returns the tables whose policies apply to this role. */
  private List<String> advanceWithDetails(
      Connection db, Object[] values, CheckpointDetails details, List<String> tables)
      throws SQLException {
    List<String> script = new ArrayList<>();
    script.add(Dialect.idleTimeoutSql(task.context().options().lease()));
    if (lockTimeout != null) {
      script.add(Dialect.lockTimeoutSql(lockTimeout));
    }
    int settings = script.size();
    script.add(ADVANCE_WITH_DETAILS);
    if (!tables.isEmpty()) {
      script.add(HiddenRows.lockAndListSecured(tables));
    }
    List<Integer> counts = new ArrayList<>();
    List<String> secured = new ArrayList<>();
    try (PreparedStatement statement = db.prepareStatement(String.join(";", script))) {
      Database.bind(statement, values);
      statement.setString(values.length + 1, details.json());
      statement.execute();
      for (; statement.getUpdateCount() >= 0; statement.getMoreResults()) {
        counts.add(statement.getUpdateCount());
      }
      for (ResultSet rows = statement.getResultSet(); rows != null && rows.next(); ) {
        secured.add(rows.getString(1));
      }
    } catch (SQLException e) {
      if (!Dialect.isTransient(e)) {
        db.rollback();
        Dialect.rejectStandby(db);
      }
      throw e;
    }
    requireMoved(counts.get(settings));
    return secured;
  }
}
