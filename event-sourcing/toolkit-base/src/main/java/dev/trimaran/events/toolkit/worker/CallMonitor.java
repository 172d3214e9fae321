package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.worker.contention.ParallelCall;
import dev.trimaran.events.toolkit.worker.core.Activity;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.history.HeldEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Shows other threads what one task is doing, and lets them abandon it. An abandoned task may keep
 * running, because code can ignore an interrupt, but it fails as soon as that code returns.
 */
public final class CallMonitor implements ParallelCall.Timer {

  /** The application's code. */
  public interface Code<T extends @Nullable Object, X extends Exception> {
    T run() throws X;
  }

  /** An input that has timed out in an earlier execution of the task. */
  private record TimedOut(String key, long position, String input, CallTimeoutException failure) {}

  private final WorkerClock clock;
  private final Set<String> abandonedKeys;
  private final PersonalData personalData;
  private final List<TimedOut> timedOut = new ArrayList<>();
  private @Nullable Thread thread;
  private boolean isInterruptible;
  private long beganUs;
  private long beganMs;
  private @Nullable String key;
  private long position;
  private String input = "";
  private long sinceMs;
  private long timedSinceMs = Settings.NEVER;
  private long waitingSinceMs = Settings.NEVER;
  private boolean isAbandoned;
  private @Nullable String blockedKey;
  private volatile Runnable abort = () -> {};

  /**
   * Creates a monitor. Outside a worker, it enforces no timeout.
   *
   * @param abandonedKeys a concurrent set with the keys whose calls have timed out and still run
   */
  public CallMonitor(WorkerClock clock, Set<String> abandonedKeys, PersonalData personalData) {
    this.clock = clock;
    this.abandonedKeys = abandonedKeys;
    this.personalData = personalData;
  }

  // ---- for the task

  /**
   * Begins the work on an input, and returns the time.
   *
   * @throws CallTimeoutException if the input must fail without a call
   */
  public synchronized long begin(String inputKey, long inputPosition) {
    checkNotAbandoned();
    key = inputKey;
    position = inputPosition;
    input = "";
    sinceMs = clock.nowMs();
    for (TimedOut earlier : timedOut) {
      if (earlier.position == inputPosition && earlier.key.equals(inputKey)) {
        input = earlier.input;
        throw earlier.failure;
      }
    }
    if (!abandonedKeys.isEmpty() && abandonedKeys.contains(inputKey)) {
      throw new CallTimeoutException(
          "an earlier call has timed out, but ignores the interrupt and is still running");
    }
    return sinceMs;
  }

  /** Ends the work on an input, so that the time until the next input does not count as a hang. */
  public synchronized void pause() {
    key = null;
  }

  public PersonalData personalData() {
    return personalData;
  }

  /** Returns the check that must precede the delivery of an event. */
  public HeldEvents held() {
    return personalData.held();
  }

  public long nowMs() {
    return clock.nowMs();
  }

  /**
   * Runs the application's code under the call timeout, and clears any interrupt that it leaves.
   */
  public <T extends @Nullable Object, X extends Exception> T run(Code<T, X> code) throws X {
    enter();
    try {
      return code.run();
    } finally {
      leave();
    }
  }

  private synchronized void enter() {
    checkNotAbandoned();
    timedSinceMs = clock.nowMs();
  }

  private synchronized void leave() {
    timedSinceMs = Settings.NEVER;
    var _ = Thread.interrupted();
    checkNotAbandoned();
  }

  @Override
  public synchronized void beginWait() {
    checkNotAbandoned();
    waitingSinceMs = clock.nowMs();
  }

  @Override
  public synchronized void endWait() {
    long waitedMs = clock.nowMs() - waitingSinceMs;
    waitingSinceMs = Settings.NEVER;
    sinceMs += waitedMs;
    if (timedSinceMs != Settings.NEVER) {
      timedSinceMs += waitedMs;
    }
    checkNotAbandoned();
  }

  /** Throws if the task's result would not count. */
  public synchronized void checkNotAbandoned() {
    if (isAbandoned) {
      throw new CancellationException("the worker has abandoned this call");
    }
  }

  /** Identifies the current input more exactly than its position does. */
  public synchronized void input(String id) {
    input = id;
  }

  /** Returns the result for a failure of the current input. */
  public Result.Threw threw(Throwable cause) {
    String reason = personalData.describe(cause, 500);
    synchronized (this) {
      return new Result.Threw(cause, reason, input, cause instanceof SerializationException);
    }
  }

  /** Returns the result for a page that this task has read. */
  public synchronized Result.Fetched fetched(List<Item> items, Page page) {
    held().add(page.events(), beganMs);
    // A lagging node may report an end that precedes the page.
    long end = page.end() ? page.next() : Math.max(page.last(), page.next()) + 1;
    long bytes = 0;
    for (RecordedEvent recorded : page.events()) {
      bytes += recorded.event().data().length + recorded.event().metadata().length;
    }
    return new Result.Fetched(items, page.events().size(), bytes, page.next(), end, beganUs);
  }

  /** Sets what releases the task's locks if it is abandoned. That runs on another thread. */
  public void onAbandon(Runnable action) {
    abort = action;
  }

  // ---- for the worker

  /**
   * Returns false if the task was abandoned before it began.
   *
   * @param interruptible false to interrupt only the application's code, because H2 closes its file
   *     if a thread is interrupted while using it
   */
  synchronized boolean attach(boolean interruptible) {
    thread = Thread.currentThread();
    isInterruptible = interruptible;
    beganUs = clock.wallUs();
    beganMs = clock.nowMs();
    return !isAbandoned;
  }

  /** Returns whether the task's result counts. */
  synchronized boolean detach() {
    thread = null;
    key = null;
    if (blockedKey != null) {
      abandonedKeys.remove(blockedKey);
    }
    if (isAbandoned) {
      var _ = Thread.interrupted();
    }
    return !isAbandoned;
  }

  synchronized @Nullable Activity activity(long task) {
    return key == null || waitingSinceMs != Settings.NEVER
        ? null
        : new Activity(task, key, position, sinceMs, timedSinceMs);
  }

  /** Interrupts the task, and returns the action that releases its locks. */
  synchronized Runnable abandon() {
    isAbandoned = true;
    if (thread != null && (isInterruptible || timedSinceMs != Settings.NEVER)) {
      thread.interrupt();
    }
    return abort;
  }

  /** Returns the monitor for the task's next execution, or null if the call has just returned. */
  synchronized @Nullable CallMonitor timeOut(Activity call, long timeoutMs) {
    if (thread == null || !call.equals(activity(call.task()))) {
      return null;
    }
    var failure =
        new CallTimeoutException("the call has exceeded the call timeout of " + timeoutMs + " ms");
    failure.setStackTrace(thread.getStackTrace());
    isAbandoned = true;
    blockedKey = call.key();
    abandonedKeys.add(call.key());
    var next = new CallMonitor(clock, abandonedKeys, personalData);
    next.timedOut.addAll(timedOut);
    next.timedOut.add(new TimedOut(call.key(), position, input, failure));
    return next;
  }
}
