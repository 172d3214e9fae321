package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.worker.history.HeldEvents;
import java.util.List;

/**
 * Keeps erased data out of one worker's deliveries and stored error texts.
 *
 * <p>An exception's message can quote a state or a row, and so any subject, whichever event has
 * failed. No erasure could find that text. A worker that may handle personal data therefore never
 * stores a message. This class is thread-safe.
 */
public final class PersonalData {
  private static final int SAMPLE_EVENTS = 16;

  /** How long a sample without subjects is trusted. The worker's own pages count at once. */
  private static final long SAMPLE_INTERVAL_MS = 60_000;

  private final EventLog log;
  private final List<String> types;
  private final WorkerClock clock;
  private final HeldEvents held;
  private volatile boolean hasSubjects;
  private volatile long nextSampleMs = Long.MIN_VALUE;

  /**
   * The positions that {@link #revise} has examined last. Only the task that loads a checkpoint
   * uses them.
   */
  private volatile long sampledFrom;

  private volatile long sampledTo;

  /**
   * Creates an instance for a worker that follows the given event types.
   *
   * @param isDeclared whether the application declares a subject for any type
   */
  public PersonalData(EventLog log, List<String> types, boolean isDeclared, WorkerClock clock) {
    this.log = log;
    this.types = types;
    this.clock = clock;
    this.held = new HeldEvents(log, read(types), clock::nowMs);
    this.hasSubjects = isDeclared;
  }

  private static Read read(List<String> types) {
    return Read.matching(new EventQuery(List.of(new EventQuery.Item(types, List.of()))));
  }

  HeldEvents held() {
    return held;
  }

  /** Returns the text to store for a failure. This method may read the log. */
  public String describe(Throwable cause, int maxChars) {
    try {
      return isInUse() ? FailureText.redacted(cause, maxChars) : FailureText.of(cause, maxChars);
    } catch (EventLogException e) {
      return FailureText.redacted(cause, maxChars);
    }
  }

  /**
   * Returns the failure that a health report may show indefinitely. This method may read the log.
   */
  public Throwable retained(Throwable cause, int maxChars) {
    String text = describe(cause, maxChars);
    return isKnown() ? new RuntimeException(text) : cause;
  }

  /**
   * Returns the replacement for a stored text, which an earlier release may have written. This
   * method may read the log.
   *
   * @param position the position of the failed event
   */
  public String revise(String stored, long position) {
    String redacted = FailureText.redact(stored);
    if (!redacted.equals(stored)
        && !isInUse()
        && (position < sampledFrom || position >= sampledTo)) {
      // Failures come in runs, so one page serves many of them.
      Page page = log.read(read(types).from(position).atMost(SAMPLE_EVENTS));
      examine(page);
      sampledFrom = position;
      sampledTo = page.next();
    }
    return isKnown() ? redacted : stored;
  }

  private boolean isKnown() {
    return hasSubjects || held.hasSeenSubject();
  }

  /**
   * Returns whether the worker may handle personal data. An application that only reads need not
   * declare subjects, so the newest events of each type are examined too.
   */
  public boolean isInUse() {
    if (!isKnown() && clock.nowMs() >= nextSampleMs) {
      types.forEach(
          type -> examine(log.read(read(List.of(type)).backwards().atMost(SAMPLE_EVENTS))));
      nextSampleMs = clock.nowMs() + SAMPLE_INTERVAL_MS;
    }
    return isKnown();
  }

  private void examine(Page page) {
    if (page.events().stream().anyMatch(SubjectMetadata::hasSubject)) {
      hasSubjects = true;
    }
  }
}
