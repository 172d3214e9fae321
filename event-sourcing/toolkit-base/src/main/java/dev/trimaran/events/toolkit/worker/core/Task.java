package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Work that may block. Any task may end with {@link Result.Failed}. */
public sealed interface Task {

  /** Reads the lease as a standby. Ends with {@link Result.Observed}. */
  record Observe() implements Task {}

  /** Notifies the lease holder of this instance and its event types. */
  record Announce() implements Task {}

  /** Acquires the lease, unless it has changed since it was observed. */
  record Claim() implements Task {}

  /** Checks that this instance still holds the lease. Ends with {@link Result.Polled}. */
  record Poll(boolean readsRequests) implements Task {}

  /**
   * Saves a checkpoint and renews the lease.
   *
   * @param checkpoint null to keep the stored checkpoint
   */
  record Save(@Nullable Checkpoint checkpoint, List<Activity> hung, LeaseAction.Write action)
      implements Task {
    public boolean endsTenure() {
      return !(action instanceof LeaseAction.Keep);
    }
  }

  /** Frees the lease if it names this instance, and keeps the stored checkpoint. */
  record Release() implements Task {}

  /** Loads the checkpoint. Ends with {@link Result.Loaded}. */
  record Load() implements Task {}

  /** Reads a page of new events without waiting. Ends with {@link Result.Fetched}. */
  record Fetch(int partition, long from) implements Task {}

  /** Waits until the log has an event at a position. */
  record Await(long position, long timeoutMs) implements Task {}

  /** A task that only workers with calls, or only workers with transactions, have. */
  sealed interface Delivery extends Task {}

  /**
   * Reads the next inputs of a backlog, which ends at {@code last}. Ends with {@link
   * Result.Fetched}.
   *
   * @param previous the payload of the last successful call since the failure, if any
   * @param all the backlogs of all keys, for which the same pass over the log can serve
   */
  record FetchBacklog(
      StoredBacklog backlog,
      long last,
      boolean skip,
      @Nullable Payload previous,
      List<StoredBacklog> all)
      implements Delivery {}

  /**
   * Reads the next events in {@code [from, before)} of the streams that are no longer stuck at an
   * unreadable event. Ends with {@link Result.Fetched}.
   */
  record FetchReleased(long from, long before, List<StoredBacklog> all) implements Delivery {}

  /** Calls the application. Ends with {@link Result.Called} or {@link Result.Threw}. */
  record Call(Item item, int attempt) implements Delivery {}

  /**
   * Commits the first items of a page with the checkpoint. Ends with {@link Result.Committed}.
   *
   * @param next the position that follows the page
   */
  record Commit(int partition, List<Item> items, long next) implements Delivery {}
}
