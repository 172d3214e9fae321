package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.base.Checks;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides when the lease holder writes, and records what it has saved. */
final class Renewals {
  private static final long SAVE_INTERVAL_MS = 250;

  /** A checkpoint lists all backlogs, so each group of this size adds one interval. */
  private static final int BACKLOGS_PER_INTERVAL = 100;

  /** With a shorter lease, no write would complete in time to allow a call. */
  private static final long MIN_VALIDITY_MS = 100;

  private final Step step;
  private final Tenure tenure;

  /** When the last successful write was sent. A standby cannot have seen it earlier. */
  private long sentMs;

  /** Invariant: {@code savedVersion <= savingVersion <= tenure.version()}. */
  private long savedVersion;

  private long savingVersion;
  private @Nullable Checkpoint saved;
  private List<Activity> savedHung = List.of();
  private boolean isFlushing;
  private boolean awaitsReload;

  Renewals(Step step, Tenure tenure, long claimSentMs) {
    this.step = step;
    this.tenure = tenure;
    this.sentMs = claimSentMs;
  }

  /** Returns whether a call may start. After a pause or an idle period, a write must come first. */
  boolean isValid() {
    return step.nowMs - sentMs < Math.max(MIN_VALIDITY_MS, step.settings.leaseMs());
  }

  /** Returns whether calls must wait for a checkpoint. */
  boolean isSaveRequired() {
    return savedVersion < tenure.requiredVersion();
  }

  boolean isSaved() {
    return step.settings.isTransactional() || savedVersion == tenure.version();
  }

  long savedVersion() {
    return savedVersion;
  }

  @Nullable Checkpoint saved() {
    return saved;
  }

  void loaded() {
    saved = tenure.checkpoint();
  }

  void flush() {
    isFlushing = !isSaved();
  }

  boolean isDue(boolean isBusy, List<Activity> hung) {
    long ageMs = step.nowMs - sentMs;
    if (ageMs >= step.settings.renewalMs()) {
      return isBusy
          || !isSaved()
          || step.settings.isTransactional()
          || !hung.equals(savedHung)
          || (saved != null && saved.dueUs() != tenure.dueUs());
    }
    int intervals = 1 + tenure.backlogs.all().size() / BACKLOGS_PER_INTERVAL;
    return !isSaved() && (isFlushing || isSaveRequired() || ageMs >= intervals * SAVE_INTERVAL_MS);
  }

  /** Records that a task has ended the tenure, and whether that task only renewed the lease. */
  void rejected(boolean isRenewal) {
    awaitsReload = !isRenewal && !step.settings.isTransactional();
  }

  /**
   * A call or a checkpoint can find the progress in memory invalid, for example after an erasure.
   * The holder then saves no checkpoint, but keeps the lease until its other calls have returned.
   */
  boolean isDueBeforeReload() {
    return awaitsReload && step.nowMs - sentMs >= step.settings.renewalMs();
  }

  Task.Save begin(List<Activity> hung, LeaseAction.Write action) {
    savingVersion = tenure.version();
    isFlushing = false;
    return new Task.Save(tenure.checkpoint(), hung, action);
  }

  void succeeded(Task.Save save, long startedMs) {
    Checks.that(
        savedVersion <= savingVersion,
        "checkpoints are saved in order",
        savedVersion,
        savingVersion);
    sentMs = startedMs;
    savedVersion = savingVersion;
    savedHung = save.hung();
    if (save.checkpoint() != null) {
      saved = save.checkpoint();
    }
    if (isSaved()) {
      isFlushing = false;
    }
  }
}
