package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.process.JobListener;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.projection.ProjectionListener;
import dev.trimaran.events.toolkit.status.WorkScope;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;

/** The observations of process managers and projections. */
final class WorkerObservations {
  private WorkerObservations() {}

  /** Continues the trace of each input. The events of the process's commands pass the trace on. */
  record Processes(ObservationRegistry registry) implements ProcessListener {
    @Override
    public WorkScope handling(String process, String key, String type, EventContext context) {
      return open(
          HandlerObservations.continuing(context, "trimaran.process.call", registry)
              .contextualName(process + " process")
              .lowCardinalityKeyValue("process", process)
              .lowCardinalityKeyValue("type", type)
              .highCardinalityKeyValue("key", key));
    }
  }

  /** Each attempt of a run starts its own trace. */
  record Jobs(ObservationRegistry registry) implements JobListener {
    @Override
    public WorkScope handling(String job, String period, String type, EventContext context) {
      return open(
          Observation.createNotStarted("trimaran.job.call", registry)
              .contextualName(job + " run")
              .lowCardinalityKeyValue("name", job)
              .highCardinalityKeyValue("period", period));
    }
  }

  /** A batch has the events of many requests, so it continues none of their traces. */
  record Projections(ObservationRegistry registry) implements ProjectionListener {
    private static final String NAME = "trimaran.projection.batch";

    @Override
    public WorkScope applying(String projection, long position) {
      return open(
          Observation.createNotStarted(NAME, registry)
              .contextualName(projection + " batch")
              .lowCardinalityKeyValue("projection", projection)
              .highCardinalityKeyValue("position", Long.toString(position)));
    }

    /** A batch that quarantines or skips a failed event still ends normally. */
    @Override
    public void failed(String projection, Throwable reason) {
      Observation current = registry.getCurrentObservation();
      if (current != null && NAME.equals(current.getContext().getName())) {
        current.error(reason);
      }
    }
  }

  private static WorkScope open(Observation observation) {
    Observation.Scope scope = observation.start().openScope();
    return failure -> {
      if (failure != null) {
        observation.error(failure);
      }
      scope.close();
      observation.stop();
    };
  }
}
