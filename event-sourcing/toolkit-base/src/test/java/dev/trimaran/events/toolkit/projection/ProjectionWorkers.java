package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.testsupport.Await;
import java.sql.SQLException;
import java.time.Duration;

/** Gives the simulation the production workers without their threads. */
public final class ProjectionWorkers {

  private ProjectionWorkers() {}

  public static Worker of(
      Projector projector, Projection projection, int partitions, WorkerClock clock) {
    return projector.adapter(projection, partitions).newWorker(clock);
  }

  /** Waits until the checkpoint has passed an event, although that event may be in quarantine. */
  public static void awaitPassed(RunningProjection running, long position) {
    Await.until(
        "the checkpoint passes position " + position,
        () -> {
          var _ = running.await(position, Duration.ofMillis(10));
          return running.position() > position;
        });
  }

  /** Creates the tables and records the followed types, as the first owner does. */
  public static void claimOnce(Projector projector, Projection projection) {
    OwnedProjection adapter = projector.adapter(projection, 1);
    try {
      var _ = adapter.claim();
      adapter.release();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
