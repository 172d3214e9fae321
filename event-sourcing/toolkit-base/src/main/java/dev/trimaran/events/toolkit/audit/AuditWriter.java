package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.worker.history.History;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Stores the findings of an audit. A failure never fails a decision, and only postpones saving. */
final class AuditWriter {
  private static final System.Logger LOG = System.getLogger(TagAudit.LOGGER);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);
  private static final Duration PAUSE_AFTER_REJECTION = Duration.ofMinutes(10);

  private record Failure(long retryNanos, boolean isRejection) {}

  private final EventLog log;
  private final Tagging tagging;
  private final LongSupplier nanos;
  private final Lock saving = new ReentrantLock();
  private volatile @Nullable Failure failure;
  private volatile boolean isKnownToBeShared;

  AuditWriter(EventLog log, Tagging tagging, LongSupplier nanos) {
    this.log = log;
    this.tagging = tagging;
    this.nanos = nanos;
  }

  /** Returns whether the log has rejected the last attempt, as it does without the permission. */
  boolean isRejected() {
    Failure last = failure;
    return last != null && last.isRejection;
  }

  boolean isPaused() {
    Failure last = failure;
    return last != null && nanos.getAsLong() - last.retryNanos < 0;
  }

  /** Waits for another thread's save, so that a background task does not spin. */
  void awaitIdle() {
    saving.lock();
    saving.unlock();
  }

  void pause(boolean isRejection) {
    Duration pause = isRejection ? PAUSE_AFTER_REJECTION : PAUSE_AFTER_FAILURE;
    failure = new Failure(nanos.getAsLong() + pause.toNanos(), isRejection);
  }

  /**
   * Returns whether the store was created over the view of a transaction, which the audit must
   * neither write to nor use from another thread. Only such a view cannot wait for events.
   */
  boolean isTransaction() {
    try {
      if (!isKnownToBeShared) {
        log.awaitBeyond(Page.NONE, Duration.ZERO);
        isKnownToBeShared = true;
      }
      return false;
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.INVALID) {
        throw e;
      }
      pause(true);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EventLogException(
          EventLogException.Kind.UNAVAILABLE, "the thread was interrupted", e);
    }
  }

  /**
   * Saves the findings, unless saving is paused or another thread is saving.
   *
   * @param history a history of the findings that this writer's log has confirmed
   * @return false if the log has lost index records that the findings rely on
   */
  boolean save(AuditFindings findings, History history, boolean movesCursor) {
    boolean isLocked = !isPaused() && saving.tryLock();
    if (!isLocked) {
      return true;
    }
    try {
      return isTransaction() || write(findings, history, movesCursor);
    } catch (RuntimeException e) {
      LOG.log(
          failure == null ? Level.WARNING : Level.DEBUG,
          "cannot store the audit of tags, so the next start may repeat it: "
              + e.getMessage()
              + ". The application must be able to read and write the streams whose names start with "
              + TagIndex.STREAM
              + ", and their metadata");
      pause(e instanceof EventLogException rejection && !rejection.isTransient());
      return true;
    } finally {
      saving.unlock();
    }
  }

  /**
   * The entries precede the checkpoint, so a log that loses its tail never keeps only the
   * checkpoint.
   */
  private boolean write(AuditFindings findings, History history, boolean movesCursor) {
    var index = new TagIndex(log);
    AuditFindings.Unsaved unsaved = findings.unsaved();
    History.Mark last =
        unsaved.pending().isEmpty() ? unsaved.index() : index.add(unsaved.pending());
    if (!index.reaches(unsaved.index())) {
      return false;
    }
    if (!unsaved.hasGap()) {
      new AuditCheckpoints(log, tagging)
          .save(
              new AuditCheckpoint(unsaved.witnesses(), history, last, findings.cursor()),
              movesCursor);
    }
    findings.markSaved(unsaved, last);
    failure = null;
    return true;
  }
}
