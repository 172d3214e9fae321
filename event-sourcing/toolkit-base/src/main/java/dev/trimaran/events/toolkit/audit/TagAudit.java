package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.worker.history.History;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds late tags: tags that stored events lack, because the application began to declare them
 * later. The audit compares each event's stored tags with its current tags once, and stores the
 * result in the log. See "The audit of tags" in docs/internals/toolkit.md.
 *
 * <p>A decision audits through its own log, which can be the view of a transaction. Only the log
 * that the store was created over is written to, and never by the thread of such a decision.
 */
public final class TagAudit {
  /** The audit logs under the name of the class that applications know. */
  static final String LOGGER = "dev.trimaran.events.toolkit.EventStore";

  private static final System.Logger LOG = System.getLogger(LOGGER);
  private static final int FIRST_PAGES = 10;
  private static final int OLDEST_EVENTS = 100;
  private static final int MAX_RESTARTS = 20;
  private static final int MAX_LATE_POSITIONS = 50_000;

  /** Threads read up to this many new positions at the same time, instead of waiting for a turn. */
  private static final int MAX_UNSHARED_POSITIONS = 100;

  /** How often new events are compared in a large log without late tags. */
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** How long decisions wait for a pass if nothing suggests that the tagging has changed. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private static final Duration REVIEW_PAUSE = Duration.ofSeconds(10);
  private static final Duration TURN_TIMEOUT = Duration.ofSeconds(5);

  /** A transaction has a connection, so it is the first to take over from a stalled thread. */
  private static final Duration TRANSACTION_TURN_TIMEOUT = Duration.ofSeconds(1);

  private final EventLog home;
  private final Tagging tagging;
  private final LongSupplier nanos;
  private final AuditWriter writer;
  private final AuditTurn turn = new AuditTurn();
  private final AuditTask finishing = new AuditTask(Duration.ZERO, TagAudit::finishPage);
  private final AuditTask reviewing = new AuditTask(REVIEW_PAUSE, TagAudit::reviewPage);
  private final AtomicReference<@Nullable AuditFindings> current = new AtomicReference<>();
  private final AtomicBoolean hasReportedLateTag = new AtomicBoolean();

  /** The cursor is saved only after a decision, so the log of an idle application does not grow. */
  private final AtomicBoolean hasDecided = new AtomicBoolean();

  /** When a decision last began to audit new events, other than by joining an unfinished pass. */
  private volatile long begunNanos;

  /** When a decision last finished auditing. */
  private volatile long auditedNanos;

  /** The outcome of auditing one page. */
  private record Step(long from, boolean isAtEnd) {}

  public TagAudit(EventLog home, EventSerializer events, LongSupplier nanos) {
    this.home = home;
    this.nanos = nanos;
    tagging = new Tagging(events, events.taggedTypes());
    writer = new AuditWriter(home, tagging, nanos);
  }

  /**
   * Returns a log for one decision, on which the query also finds the events that lack its tags.
   */
  public EventLog complete(EventLog log, EventQuery query) {
    if (tagging.types().isEmpty()
        || query.items().stream().allMatch(item -> item.tags().isEmpty())) {
      return log;
    }
    return new RetaggedLog(log, query, tagging, this, MAX_LATE_POSITIONS);
  }

  /** Audits the log up to a position. While no late tag is known, the audit may stop earlier. */
  AuditFindings upTo(EventLog log, long last) {
    hasDecided.set(true);
    AuditFindings findings = current.get();
    if (findings != null && isRecent(findings, last)) {
      return findings;
    }
    if (findings == null || findings.isComplete()) {
      begunNanos = nanos.getAsLong();
    }
    try {
      findings = catchUp(log, last);
      auditedNanos = nanos.getAsLong();
    } finally {
      turn.release();
    }
    if (isUnfinished(findings)) {
      finishing.start(this);
    }
    if (findings.needsReview()) {
      reviewing.start(this);
    }
    return findings;
  }

  private boolean isRecent(AuditFindings findings, long last) {
    long unread = last + 1 - findings.end();
    return findings.isComplete()
        && findings.isLarge()
        && findings.witnesses().isEmpty()
        && unread >= 0
        && unread < AuditFindings.PAGE_EVENTS
        && isWithin(INTERVAL, auditedNanos);
  }

  private boolean isWithin(Duration duration, long sinceNanos) {
    return nanos.getAsLong() - sinceNanos < duration.toNanos();
  }

  private AuditFindings catchUp(EventLog log, long last) {
    boolean isHome = isHome(log);
    // A thread keeps the findings that it has loaded, because threads can be using different logs.
    AuditFindings loaded = null;
    boolean isOtherLog = false;
    int pages = 0;
    int restarts = 0;
    while (restarts < MAX_RESTARTS) {
      if (isFarBehind(loaded == null ? current.get() : loaded, last)) {
        turn.take(isHome ? TURN_TIMEOUT : TRANSACTION_TURN_TIMEOUT);
      }
      AuditFindings findings = loaded == null ? current.get() : loaded;
      if (!isFarBehind(findings, last)) {
        turn.release();
      }
      if (findings == null) {
        findings = new AuditCheckpoints(log, tagging).load();
        boolean isFirst = current.compareAndSet(null, findings);
        if (!isFirst && !isOtherLog) {
          continue;
        }
        loaded = findings;
      }
      Step step = auditPage(log, findings, false);
      if (step == null) {
        discard(findings);
        loaded = null;
        isOtherLog = !isHome;
        restarts++;
        continue;
      }
      if (step.isAtEnd) {
        return findings;
      }
      pages++;
      if (loaded != null && pages == FIRST_PAGES && findings.witnesses().isEmpty()) {
        findings.add(tagging.lateTagsOfOldest(log, OLDEST_EVENTS));
      }
      boolean hasDoneItsShare = loaded == null || pages >= FIRST_PAGES;
      // Fast writers must not keep a decision here beyond the events that it needs.
      if (step.from > last || (hasDoneItsShare && !mustFinish(findings, isOtherLog))) {
        return findings;
      }
    }
    throw new EventLogException(
        EventLogException.Kind.UNAVAILABLE,
        "cannot audit the tags, because the log keeps losing events; check that stream "
            + TagIndex.STREAM
            + " has no $maxCount or $maxAge, and repeat the decision");
  }

  private static boolean isFarBehind(@Nullable AuditFindings findings, long last) {
    return findings == null || last - findings.end() > MAX_UNSHARED_POSITIONS;
  }

  /**
   * A pass whose result cannot be stored is spread over the decisions, until it finds a late tag.
   */
  private boolean mustFinish(AuditFindings findings, boolean isOtherLog) {
    if (!findings.witnesses().isEmpty()) {
      return true;
    }
    if (writer.isRejected()) {
      return false;
    }
    return tagging.events().tagVersion() > 1 || (!isOtherLog && isWithin(MAX_WAIT, begunNanos));
  }

  /**
   * Audits the next page, and saves if that is due. Returns null if the findings do not fit the
   * log.
   */
  private @Nullable Step auditPage(EventLog log, AuditFindings findings, boolean savesCursor) {
    List<History> lost = new ArrayList<>();
    for (History history : findings.histories()) {
      var reader = new HistoryReader(log, tagging.read(AuditFindings.PAGE_EVENTS), history);
      Page page;
      try {
        page = reader.read(history.end());
      } catch (LostHistoryException e) {
        lost.add(history); // A transaction was rolled back, or has not committed yet.
        continue;
      }
      History reached = Objects.requireNonNull(reader.history());
      List<LateTag> late = tagging.lateTags(page.events());
      late.stream().filter(tag -> !tag.isErased()).findFirst().ifPresent(this::report);
      LateTag unexpected = findings.signOfChange(late);
      if (unexpected != null) {
        current.compareAndSet(findings, findings.restartedBy(unexpected));
        return null;
      }
      findings.advance(page, late, reached, lost);
      if (page.end()) {
        turn.release(); // A waiting transaction may hold the lock that saving needs.
      }
      boolean fits = true;
      if (isHome(log) && (savesCursor || findings.isSaveDue())) {
        fits = writer.save(findings, reached, savesCursor);
      }
      return fits ? new Step(history.end(), page.end()) : null;
    }
    return null;
  }

  private void report(LateTag tag) {
    boolean wasReported = hasReportedLateTag.getAndSet(true);
    if (!wasReported) {
      LOG.log(
          Level.INFO,
          "the "
              + tag.type()
              + " event at position "
              + tag.position()
              + " lacks a tag that was declared later."
              + " Decisions over tags wait until all such events are indexed");
    }
  }

  @SuppressWarnings("ReferenceEquality") // A proxy can forward equals to the log that it wraps.
  private boolean isHome(EventLog log) {
    return log == home;
  }

  /**
   * Makes the next decision start from the stored result, because the findings do not fit the log.
   */
  void discard(AuditFindings findings) {
    current.compareAndSet(findings, null);
  }

  private boolean isUnfinished(AuditFindings findings) {
    return findings.isLarge()
        && !writer.isPaused()
        && (findings.isSaveDue() || findings.gap() != null || !findings.isComplete());
  }

  /** Audits and stores one page that the decisions have left, and returns whether work remains. */
  boolean finishPage() {
    AuditFindings findings = current.get();
    if (findings == null || writer.isTransaction()) {
      return false;
    }
    Step step;
    try {
      if (!findings.isComplete()) {
        turn.take(TURN_TIMEOUT);
      }
      step = auditPage(home, findings, false);
    } finally {
      turn.release();
    }
    if (!findings.equals(current.get())) {
      return true;
    }
    if (step == null) {
      writer.pause(false); // The decisions use another log, or the next one discards the findings.
      return false;
    }
    writer.awaitIdle();
    AuditFindings.Gap gap = findings.gap();
    if (gap != null && !writer.isPaused()) {
      Page page = home.read(tagging.read(AuditFindings.PAGE_EVENTS).from(gap.first()));
      findings.fill(gap, page, tagging.lateTags(page.events()));
    }
    return isUnfinished(findings);
  }

  /** Compares one page of old events with the stored result, and returns whether more remain. */
  boolean reviewPage() {
    AuditFindings findings = current.get();
    if (findings == null || !findings.needsReview() || writer.isTransaction()) {
      return false;
    }
    Page page = home.read(tagging.read(AuditFindings.PAGE_EVENTS).from(findings.cursor()));
    AuditFindings checked =
        new AuditCheckpoints(home, tagging).check(findings, tagging.lateTags(page.events()));
    if (!checked.equals(findings)) {
      LateTag missed = checked.witnesses().getLast();
      LOG.log(
          Level.WARNING,
          "the "
              + missed.type()
              + " event at position "
              + missed.position()
              + " lacks a tag that was declared later,"
              + " and decisions since the start may have missed that event."
              + " Increase JsonEvents.tagVersion whenever a tagging function changes");
      current.compareAndSet(findings, checked);
      finishing.start(this);
      return false;
    }
    findings.markReviewed(page);
    boolean savesCursor = hasDecided.getAndSet(false);
    if (savesCursor) {
      auditPage(home, findings, true);
    }
    return findings.needsReview();
  }

  boolean hasThreads() {
    return finishing.isRunning() || reviewing.isRunning();
  }

  /** Stops the work in the background. Decisions still audit new events. */
  public void close() {
    reviewing.close();
    finishing.close();
  }
}
