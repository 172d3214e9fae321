package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;

/** Event loops that are driven by the scheduler. */
final class SimulatedLoops implements Loops {

  /**
   * The minimum virtual time between two polls. It ensures that time advances even if a loop always
   * asks to be polled again immediately.
   */
  private static final long MIN_POLL_INTERVAL_NANOS = 1_000;

  private static final long MAX_WAKE_NANOS = 20_000;
  private static final long MAX_READ_NANOS = 500_000;

  private final Incarnation incarnation;
  private final SimulationContext context;

  SimulatedLoops(Incarnation incarnation, SimulationContext context) {
    this.incarnation = incarnation;
    this.context = context;
  }

  @Override
  public Loop start(String name, Poller poller, FailureHandler onFailure) {
    Checks.argument(incarnation.isAlive(), "a crashed node cannot start an event loop");
    SimulatedLoop loop = new SimulatedLoop(name, poller, onFailure);
    loop.wake();
    return loop;
  }

  @Override
  public void offload(Runnable read) {
    incarnation.schedule(
        context.draw(MIN_POLL_INTERVAL_NANOS, MAX_READ_NANOS),
        token -> {
          read.run();
          return true;
        },
        0);
  }

  private final class SimulatedLoop implements Loop, ScheduledEvent {

    private final String name;
    private final Poller poller;
    private final FailureHandler onFailure;
    private boolean running = true;
    private boolean polling;
    private boolean woken;
    private long dueAt = Long.MAX_VALUE;
    private long token;

    SimulatedLoop(String name, Poller poller, FailureHandler onFailure) {
      this.name = name;
      this.poller = poller;
      this.onFailure = onFailure;
    }

    @Override
    public void wake() {
      if (polling) {
        woken = true;
      } else if (running) {
        schedulePoll(context.draw(MIN_POLL_INTERVAL_NANOS, MAX_WAKE_NANOS));
      }
    }

    @Override
    public void stop() {
      running = false;
      token++;
    }

    @Override
    public boolean run(long eventToken) {
      if (!running || eventToken != token) {
        return false;
      }
      dueAt = Long.MAX_VALUE;
      context.trace().record(incarnation.node.id.value(), Trace.Kind.POLL, name.hashCode());
      long next = poll();
      if (running && incarnation.isAlive()) {
        scheduleNextPoll(next);
      }
      return true;
    }

    private void scheduleNextPoll(long next) {
      if (woken) {
        woken = false;
        schedulePoll(MIN_POLL_INTERVAL_NANOS);
      } else if (next != Poller.IDLE) {
        schedulePoll(Math.max(MIN_POLL_INTERVAL_NANOS, incarnation.node.clock.delayUntil(next)));
      }
    }

    @SuppressWarnings("CatchingUnchecked") // any exception from a poller stops its loop
    private long poll() {
      polling = true;
      try {
        return poller.poll(incarnation.node.clock.nanoTime());
      } catch (RuntimeException | Error cause) {
        running = false;
        context.failures().add(new Failures.Failure(incarnation.node.id, name, cause));
        onFailure.failed(cause);
        return Poller.IDLE;
      } finally {
        polling = false;
      }
    }

    private void schedulePoll(long delay) {
      long at = context.scheduler().now() + delay;
      if (at < dueAt) {
        dueAt = at;
        incarnation.schedule(delay, this, ++token);
      }
    }
  }
}
