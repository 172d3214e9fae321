package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;

/** Gives the simulation the production workers without their threads. */
public final class ProjectionWorkers {

  private ProjectionWorkers() {}

  public static Worker of(
      Projector projector, Projection projection, int partitions, WorkerClock clock) {
    return projector.adapter(projection, partitions).newWorker(clock);
  }
}
