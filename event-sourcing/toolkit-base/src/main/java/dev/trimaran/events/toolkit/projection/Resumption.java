package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.worker.FailureText;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Runs a stopped projection on an operator's thread, so that a retry, a skip or a rebuild can
 * report whether the projection continues.
 */
final class Resumption implements ProjectionListener {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ProjectionContext context;
  private final TableGenerations generations;
  private final Projection projection;
  private @Nullable Throwable cause;

  Resumption(ProjectionContext context, TableGenerations generations, Projection projection) {
    // The application's listeners would take the end of this run for the end of their worker's
    // tenure.
    this.context = context.with(context.reporter().withoutListeners().plusListener(this));
    this.generations = generations;
    this.projection = projection;
  }

  /** Returns the event at which the projection has stopped, or null. */
  @Nullable Quarantined stop() throws SQLException {
    Ownership current = generations.find(projection);
    return current == null
        ? null
        : context.database().<@Nullable Quarantined>read(db -> Quarantine.stop(db, current));
  }

  /** Returns when the projection has caught up or has stopped again, or after the timeout. */
  void run() throws InterruptedException {
    long last =
        context.log().read(Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate()).last();
    var adapter =
        new OwnedProjection(context, generations, projection, OwnedProjection.INLINE, false);
    try (var run = new ProjectionRun(context.log(), restored -> adapter)) {
      var _ = run.await(last, TIMEOUT);
    }
  }

  @Override
  public void failed(String name, Throwable reason) {
    cause = reason;
  }

  /** Describes a stop for the caller, who also gets a message that the entry has had to omit. */
  ProjectionException failure(Quarantined stop) {
    String text = ProjectionException.describeStop(projection.name(), stop);
    return new ProjectionException(
        cause == null
            ? text
            : text.replace(FailureText.REDACTED, String.valueOf(cause.getMessage())),
        cause);
  }
}
