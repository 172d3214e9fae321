package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.status.Lag;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Wraps a running projection and periodically reports its progress to the event store. Reports are
 * sent from a separate thread, so workers never wait for them, and a hung worker shows up as a
 * position that stops advancing.
 */
final class ReportingRun implements RunningProjection {

  private static final System.Logger LOG = System.getLogger(Projector.class.getName());

  /**
   * The delay before the first report, in milliseconds. It is short so that monitoring shows a
   * newly started projection quickly. The delay doubles after each report, up to {@link
   * #MAX_PAUSE_MS}.
   */
  private static final long FIRST_PAUSE_MS = 100;

  private static final long MAX_PAUSE_MS = 2_000;

  /** How long {@link #close} waits for the final report. */
  private static final Duration FINAL_REPORT_TIMEOUT = Duration.ofSeconds(1);

  private final RunningProjection run;
  private final Supplier<Optional<ProjectionReport>> status;
  private final EventLog log;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofVirtual().name("projection-reports").unstarted(this::reportPeriodically);

  /**
   * Creates the wrapper.
   *
   * @param status supplies the current report without blocking, or an empty value if there is
   *     nothing to report
   */
  ReportingRun(RunningProjection run, Supplier<Optional<ProjectionReport>> status, EventLog log) {
    this.run = run;
    this.status = status;
    this.log = log;
  }

  RunningProjection start() {
    thread.start();
    return this;
  }

  private void reportPeriodically() {
    try {
      long pause = FIRST_PAUSE_MS;
      while (!closed.await(pause, TimeUnit.MILLISECONDS)) {
        status.get().ifPresent(this::send);
        pause = Math.min(2 * pause, MAX_PAUSE_MS);
      }
      status.get().map(ReportingRun::stopped).ifPresent(this::send);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static ProjectionReport stopped(ProjectionReport last) {
    return new ProjectionReport(
        last.name(), ProjectionReport.State.STOPPED, last.position(), last.quarantined());
  }

  private void send(ProjectionReport report) {
    try {
      log.report(report);
    } catch (RuntimeException e) {
      LOG.log(
          System.Logger.Level.DEBUG,
          "cannot report the progress of projection " + report.name(),
          e);
    }
  }

  @Override
  public boolean await(long position, Duration timeout) throws InterruptedException {
    return run.await(position, timeout);
  }

  @Override
  public long position() {
    return run.position();
  }

  @Override
  public Optional<Lag> lag() {
    return run.lag();
  }

  @Override
  public Optional<Throwable> failure() {
    return run.failure();
  }

  @Override
  public void close() {
    run.close();
    closed.countDown();
    try {
      var _ = thread.join(FINAL_REPORT_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
