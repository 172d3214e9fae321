package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProjectionReport.State;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.subscription.Subscription;
import java.sql.Connection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a <em>live</em> projection, which handles only new events and keeps no checkpoint. Every
 * application process that runs the projection receives all events. Each event is attempted once,
 * in its own transaction.
 */
final class LiveRun implements RunningProjection {

  private static final Duration IDLE_WAIT = Duration.ofSeconds(10);

  /**
   * A placeholder for the ownership that {@link ReadModel} requires. A live projection is not owned
   * by any one process.
   */
  static final Ownership NO_OWNER = new Ownership("", 0, 0, 0);

  private final ProjectionContext context;
  private final Lock lock = new ReentrantLock();
  private final Condition progressed = lock.newCondition();
  private final Projection projection;
  private final InterruptibleWaits waits = new InterruptibleWaits();
  private final Thread thread;
  private final Subscription subscription;
  private volatile long position;
  private volatile @Nullable Throwable failure;

  LiveRun(ProjectionContext context, Projection projection) {
    if (!projection.tables().isEmpty()) {
      throw new ProjectionException(
          "projection %s has tables, so it needs a checkpoint and cannot run live: run it async or inline"
              .formatted(projection.name()));
    }
    this.context = context;
    this.projection = projection;
    Page end = context.log().read(Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate());
    this.position = end.last() + 1;
    this.subscription =
        new Subscription(
            context.log(),
            Read.matching(projection.query(context.events())).from(position),
            Backoff.FOREVER);
    this.thread =
        Thread.ofPlatform()
            .daemon()
            .name("projection-" + projection.name() + "-live")
            .unstarted(this::follow);
  }

  RunningProjection start() {
    thread.start();
    return this;
  }

  private void follow() {
    int failures = 0;
    try {
      while (true) {
        try {
          Page page = waits.next(subscription, IDLE_WAIT);
          page.events().forEach(this::apply);
          advanceTo(page.next());
          long behind = Math.max(0, page.last() + 1 - page.next());
          context.reporter().progressed(projection.name(), page.events().size(), behind, 0);
          failures = 0;
          // Reading failed, so the subscription's position has not changed.
        } catch (RuntimeException | Error e) {
          context.reporter().logFailure(projection.name(), e);
          context.reporter().failed(projection.name(), e);
          failure = e;
          waits.sleep(Backoff.FOREVER.pause(++failures));
        }
      }
    } catch (InterruptedException e) {
      context.reporter().ended(projection.name()); // The run was closed.
    }
  }

  private void apply(RecordedEvent event) {
    try (Connection db = context.database().open()) {
      var model = new ReadModel(db, context.database().dialect(db), NO_OWNER, projection.tables());
      model.beginEvent(event, true);
      projection.apply(event, context.events(), model);
      model.flush();
      db.commit();
    } catch (Exception | Error e) { // skip the event, whatever the handler threw
      context.reporter().skipped(projection.name(), event, e);
      failure = e;
    }
  }

  /** Returns the status, which is always RUNNING because failed events are skipped. */
  Optional<ProjectionReport> status() {
    return Optional.of(new ProjectionReport(projection.name(), State.RUNNING, position, 0));
  }

  private void advanceTo(long next) {
    lock.lock();
    try {
      position = next;
      progressed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean await(long target, Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
      while (position <= target) {
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
          return false;
        }
        progressed.await(remaining / 1_000_000 + 1, TimeUnit.MILLISECONDS);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public void close() {
    waits.close();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
