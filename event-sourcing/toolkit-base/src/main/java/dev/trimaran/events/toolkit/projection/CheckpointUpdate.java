package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Moves a partition's checkpoint and stores its details, which begins a batch's transaction. On
 * PostgreSQL, one round trip also sets the transaction's timeouts and detects a standby.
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

  /** Throws a {@link FencedException} unless the checkpoint is the owner's, and at {@code from}. */
  void execute(ReadModel rows, long from, long to, CheckpointDetails details) throws SQLException {
    Connection db = rows.connection();
    Ownership owner = task.owner();
    Object[] values = {to, owner.projection(), owner.generation(), part, owner.epoch(), from};
    boolean isPostgres = task.context().database().dialect(db) == Dialect.POSTGRESQL;
    int updated =
        isPostgres ? advanceWithDetails(db, values, details) : rows.execute(ADVANCE, values);
    if (updated == 0) {
      throw new FencedException(owner);
    }
    if (!isPostgres) {
      details.write(db, owner, part);
    }
  }

  private int advanceWithDetails(Connection db, Object[] values, CheckpointDetails details)
      throws SQLException {
    String settings = Dialect.idleTimeoutSql(task.context().options().lease()) + ";";
    if (lockTimeout != null) {
      settings += Dialect.lockTimeoutSql(lockTimeout) + ";";
    }
    try (PreparedStatement statement = db.prepareStatement(settings + ADVANCE_WITH_DETAILS)) {
      Database.bind(statement, values);
      statement.setString(values.length + 1, details.json());
      statement.execute();
      int count = 0;
      for (; statement.getUpdateCount() >= 0; statement.getMoreResults()) {
        count = statement.getUpdateCount();
      }
      return count;
    } catch (SQLException e) {
      if (!Dialect.isTransient(e)) {
        db.rollback();
        Dialect.rejectStandby(db);
      }
      throw e;
    }
  }
}
