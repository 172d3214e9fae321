package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerListener;
import dev.trimaran.events.toolkit.process.JobCall;
import dev.trimaran.events.toolkit.process.JobListener;
import dev.trimaran.events.toolkit.process.JobStatus;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.projection.ProjectionListener;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.core.Settings;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The Micrometer meters that report the progress of projections, process managers, handlers or
 * jobs. Only one application instance at a time runs each of them. On the other instances, the
 * gauges are {@code NaN}, so that they do not trigger alerts.
 */
final class ProgressMeters {

  /** Prometheus would rename a tag {@code job}, because it adds that label itself. */
  private static final String JOB_TAG = "name";

  private final MeterRegistry registry;
  private final String kind;
  private final Map<String, Meters> meters = new ConcurrentHashMap<>();

  /**
   * Creates the meters.
   *
   * @param kind {@code projection}, {@code process}, {@code handler} or {@code job}, used as the
   *     tag key and in the meter names
   */
  private ProgressMeters(MeterRegistry registry, String kind) {
    this.registry = registry;
    this.kind = kind;
  }

  /** An input keeps waiting while an outage prevents reports, so its age grows between them. */
  private record Measured(Lag lag, long nanos) {
    double ageSeconds(long nowNanos) {
      return lag.age().isZero() ? 0 : lag.age().plusNanos(nowNanos - nanos).toMillis() / 1e3;
    }
  }

  private static final class Meters {

    private final Counter events;
    private final Counter failures;
    private final MultiGauge hung;
    private volatile double behind = Double.NaN;
    private volatile double stuck = Double.NaN;
    private volatile Optional<Measured> measured = Optional.empty();
    private volatile Optional<JobStatus> job = Optional.empty();

    Meters(MeterRegistry registry, String kind, String name) {
      String prefix = "trimaran." + kind;
      boolean isJob = kind.equals("job");
      Tags tags = Tags.of(isJob ? JOB_TAG : kind, name);
      events =
          Counter.builder(prefix + (isJob ? ".runs" : ".events"))
              .description(isJob ? "Number of successful runs" : "Number of events processed")
              .tags(tags)
              .register(registry);
      failures =
          Counter.builder(prefix + ".failures")
              .description("Number of failed attempts")
              .tags(tags)
              .register(registry);
      hung =
          MultiGauge.builder(prefix + ".hung")
              .description(
                  "Age of a call that has run for longer than the lease and any call timeout")
              .baseUnit("seconds")
              .tags(tags)
              .register(registry);
      Gauge.builder(prefix + ".behind", this, meters -> meters.behind)
          .description("Number of events and overdue deadlines that wait")
          .tags(tags)
          .register(registry);
      Clock clock = registry.config().clock();
      Gauge.builder(
              prefix + ".lag",
              this,
              meters -> meters.read(last -> last.ageSeconds(clock.monotonicTime())))
          .description("How long the oldest event or overdue deadline has waited")
          .baseUnit("seconds")
          .tags(tags)
          .register(registry);
      if (kind.equals("process")) {
        Gauge.builder(
                prefix + ".overdue",
                this,
                meters -> meters.read(last -> (double) last.lag().overdueDeadlines()))
            .description("Number of deadlines that are due and have not been handled")
            .tags(tags)
            .register(registry);
      }
      if (isJob) {
        registerTime(
            registry,
            "trimaran.job.next.run",
            "When the next run is planned",
            tags,
            JobStatus::nextRun);
        registerTime(
            registry,
            "trimaran.job.last.success",
            "When a run last succeeded",
            tags,
            JobStatus::lastSuccess);
      } else if (!kind.equals("projection")) {
        Gauge.builder(prefix + ".paused", this, Meters::paused)
            .description("1 if so many streams or processes are stuck that all others wait")
            .tags(tags)
            .register(registry);
      }
      Gauge.builder(prefix + ".stuck", this, meters -> meters.stuck)
          .description("Number of streams or processes that are set aside after a failure")
          .tags(tags)
          .register(registry);
    }

    private void registerTime(
        MeterRegistry registry,
        String name,
        String description,
        Tags tags,
        Function<JobStatus, Optional<Instant>> time) {
      Gauge.builder(
              name,
              this,
              meters ->
                  meters.job.flatMap(time).map(at -> at.toEpochMilli() / 1e3).orElse(Double.NaN))
          .description(description + ", since 1970")
          .baseUnit("seconds")
          .tags(tags)
          .register(registry);
    }

    private double paused() {
      double count = stuck;
      if (Double.isNaN(count)) {
        return Double.NaN;
      }
      return count >= Settings.MAX_STUCK ? 1 : 0;
    }

    private double read(Function<Measured, Double> value) {
      return measured.map(value).orElse(Double.NaN);
    }
  }

  private Meters metersFor(String name) {
    return meters.computeIfAbsent(name, key -> new Meters(registry, kind, key));
  }

  private void progressed(String name, int events, long behind, int stuck) {
    Meters entry = metersFor(name);
    entry.events.increment(events);
    entry.behind = behind;
    entry.stuck = stuck;
  }

  private void lagMeasured(String name, Lag lag) {
    metersFor(name).measured =
        Optional.of(new Measured(lag, registry.config().clock().monotonicTime()));
  }

  private void hanging(String name, List<HungCall> calls) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (HungCall call : calls) {
      rows.add(
          MultiGauge.Row.of(
              Tags.of("key", call.key()),
              () -> Duration.between(call.since(), Instant.now()).toMillis() / 1e3));
    }
    metersFor(name).hung.register(rows, true);
  }

  private void ended(String name) {
    Meters entry = metersFor(name);
    entry.behind = Double.NaN;
    entry.stuck = Double.NaN;
    entry.measured = Optional.empty();
    entry.job = Optional.empty();
  }

  static ProjectionListener ofProjections(MeterRegistry registry) {
    var meters = new ProgressMeters(registry, "projection");
    return new ProjectionListener() {
      @Override
      public void progressed(String projection, int events, long behind, int quarantined) {
        meters.progressed(projection, events, behind, quarantined);
      }

      @Override
      public void lagMeasured(String projection, Lag lag) {
        meters.lagMeasured(projection, lag);
      }

      @Override
      public void failed(String projection, Throwable reason) {
        meters.metersFor(projection).failures.increment();
      }

      @Override
      public void ended(String projection) {
        meters.ended(projection);
      }

      @Override
      public void hanging(String projection, List<HungCall> calls) {
        meters.hanging(projection, calls);
      }
    };
  }

  static ProcessListener ofProcesses(MeterRegistry registry) {
    return new OfProcesses(registry);
  }

  private static final class OfProcesses extends Listener {
    private final MeterRegistry registry;
    private final Map<String, Counter> rejections = new ConcurrentHashMap<>();

    OfProcesses(MeterRegistry registry) {
      super(new ProgressMeters(registry, "process"));
      this.registry = registry;
    }

    private Counter rejectionsOf(String process) {
      return rejections.computeIfAbsent(
          process,
          name ->
              Counter.builder("trimaran.process.rejections")
                  .description(
                      "Number of commands that were rejected after their process had ended")
                  .tag("process", name)
                  .register(registry));
    }

    @Override
    public void progressed(String process, int events, long behind, int stuck) {
      super.progressed(process, events, behind, stuck);
      // An alert on an increase misses the first rejection unless the counter starts at zero.
      rejectionsOf(process).increment(0);
    }

    @Override
    public void rejected(String process, String key, Object command, String reason) {
      rejectionsOf(process).increment();
    }
  }

  static HandlerListener ofHandlers(MeterRegistry registry) {
    return new OfHandlers(registry);
  }

  private static final class OfHandlers extends Listener implements HandlerListener {
    OfHandlers(MeterRegistry registry) {
      super(new ProgressMeters(registry, "handler"));
    }
  }

  static JobListener ofJobs(MeterRegistry registry) {
    return new OfJobs(new ProgressMeters(registry, "job"));
  }

  private static final class OfJobs extends Listener implements JobListener {
    OfJobs(ProgressMeters meters) {
      super(meters);
    }

    /** A job's events are only the signals of its operators. */
    @Override
    public void progressed(String job, int events, long behind, int stuck) {
      super.progressed(job, 0, behind, stuck);
    }

    @Override
    public void statusChanged(JobStatus status) {
      meters.metersFor(status.name()).job = Optional.of(status);
    }

    @Override
    public void succeeded(JobCall call) {
      meters.metersFor(call.job()).events.increment();
    }
  }

  private static class Listener implements ProcessListener {
    final ProgressMeters meters;

    Listener(ProgressMeters meters) {
      this.meters = meters;
    }

    @Override
    public void progressed(String process, int events, long behind, int stuck) {
      meters.progressed(process, events, behind, stuck);
    }

    @Override
    public void lagMeasured(String process, Lag lag) {
      meters.lagMeasured(process, lag);
    }

    @Override
    public void failed(String process, Throwable reason) {
      meters.metersFor(process).failures.increment();
    }

    @Override
    public void ended(String process) {
      meters.ended(process);
    }

    @Override
    public void hanging(String process, List<HungCall> calls) {
      meters.hanging(process, calls);
    }
  }
}
