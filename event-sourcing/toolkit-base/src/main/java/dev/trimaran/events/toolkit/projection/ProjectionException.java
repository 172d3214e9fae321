package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import org.jspecify.annotations.Nullable;

/** Thrown when a projection fails. The message or the cause gives the reason. */
public final class ProjectionException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private static final String REBUILD =
      """
      rebuild it with projector.rebuild(projection, 1, progress -> {}), with trimaran proj rebuild \
      FILE, or in Spring Boot with trimaran.events.projections.rebuild-on-start=true\
      """;

  private static final String INDEPENDENT =
      "independentStreams(), or '-- independent streams' in SQL";

  /** Whether the projection failed because its tables cannot be created. */
  private boolean ofSchema;

  private boolean needsRebuild;
  private boolean ofHiddenRows;

  static ProjectionException ofOlderTables(String projection, int version, int tablesVersion) {
    var failure =
        new ProjectionException(
            "projection %s is at version %s, but its tables were built by version %s: rebuild it"
                .formatted(projection, version, tablesVersion));
    failure.needsRebuild = true;
    return failure;
  }

  static ProjectionException ofAddedType(String projection, String type, long position) {
    var failure =
        new ProjectionException(
            """
            projection %s has gained the type %s, but its tables were built without the event of \
            that type at position %s: %s\
            """
                .formatted(projection, type, position, REBUILD));
    failure.needsRebuild = true;
    return failure;
  }

  static ProjectionException ofLateEvents(String projection) {
    return new ProjectionException(
        """
        projection %s has applied a retried stream after later events of other streams, so rows \
        that streams share may be wrong: %s. If streams share no rows, declare %s\
        """
            .formatted(projection, REBUILD, INDEPENDENT));
  }

  static String describeStop(String projection, Quarantined entry) {
    return """
    projection %1$s has stopped at an event, on which later events may depend (position %2$s: \
    %3$s). Deploy a fix, call projector.retry(projection, "%4$s") or \
    projector.skip(projection, "%4$s"), or run trimaran proj retry %1$s %4$s --db URL (or proj \
    skip). To let other streams continue, declare %5$s\
    """
        .formatted(projection, entry.position(), entry.error(), entry.stream(), INDEPENDENT);
  }

  static ProjectionException ofNewerTables(String projection, int version, int tablesVersion) {
    return new ProjectionException(
        """
        version %s of projection %s is superseded: it is older than version %s in the database, so \
        this instance will not modify the tables. To roll back deliberately, give the old definition \
        a version above %s\
        """
            .formatted(version, projection, tablesVersion, tablesVersion));
  }

  static ProjectionException ofSchema(String projection, ProjectionException reason) {
    var failure =
        new ProjectionException(
            "projection %s cannot continue because its tables cannot be created: %s"
                .formatted(projection, reason.getMessage()),
            reason.getCause());
    failure.ofSchema = true;
    return failure;
  }

  static ProjectionException ofLostHistory(String projection, LostHistoryException reason) {
    return new ProjectionException(
        "projection "
            + projection
            + " "
            + reason.getMessage()
            + ": reset the projection, because the log has lost events in a failover or a restore."
            + " If this is another log, give the projection a database or a schema of its own");
  }

  static ProjectionException ofHiddenRows(String projection, String table) {
    var failure =
        new ProjectionException(
            """
            projection %1$s cannot continue, because row-level security can hide rows of %2$s from \
            its role, and updates would skip them: run CREATE POLICY projection ON %2$s TO role_name \
            USING (true), and exempt the role from restrictive policies. If the projection sets the \
            tenant itself or only inserts, declare allowHiddenRows(), or '-- allow hidden rows' in SQL\
            """
                .formatted(projection, table));
    failure.ofHiddenRows = true;
    return failure;
  }

  /** Returns whether every event would fail like this, so that none may be quarantined for it. */
  boolean isAboutHiddenRows() {
    return ofHiddenRows;
  }

  boolean isSchemaError() {
    return ofSchema;
  }

  /**
   * Returns whether the projection waits for a rebuild, because an older definition built its
   * tables.
   */
  public boolean needsRebuild() {
    return needsRebuild;
  }

  public ProjectionException(String message) {
    super(message);
  }

  public ProjectionException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
