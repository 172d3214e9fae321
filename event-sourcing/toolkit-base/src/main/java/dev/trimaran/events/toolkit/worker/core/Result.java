package dev.trimaran.events.toolkit.worker.core;

import java.util.List;

/** The result of a {@link Task}. A task with several outcomes has a subtype that lists them. */
public sealed interface Result {

  /** A task without a value has succeeded. */
  Ok OK = new Ok();

  /** The lease or the checkpoint has changed, so the state in memory is void. */
  Rejected REJECTED = new Rejected();

  sealed interface OfSave extends Result permits Ok, Rejected {}

  sealed interface OfPoll extends Result permits Polled, Rejected {}

  sealed interface OfLoad extends Result permits Loaded, Rejected {}

  sealed interface OfCall extends Result permits Called, Threw, Rejected {}

  sealed interface OfCommit extends Result permits Committed, Rejected {}

  record Ok() implements OfSave {}

  record Rejected() implements OfSave, OfPoll, OfLoad, OfCall, OfCommit {}

  /** The log or the database has failed. */
  record Failed(Throwable cause, Recovery recovery) implements Result {}

  /** How to continue after a failure. */
  enum Recovery {
    REPEAT,
    /** The failure may affect only this instance, so another instance gets a chance. */
    RESIGN,
    STOP
  }

  /**
   * The lease as a standby sees it.
   *
   * @param owner the holder's ID, or empty if the lease is free
   * @param version changes with each write of the lease
   * @param hasWork whether a running holder would soon write the lease
   * @param types the event types that the holder follows
   * @param versions the versions of those types that the holder reads
   */
  record Observed(
      String owner,
      boolean isOwn,
      long version,
      boolean hasWork,
      List<String> types,
      Versions versions)
      implements Result {

    /** Creates the observation of a holder whose versions are unknown. */
    public Observed(
        String owner, boolean isOwn, long version, boolean hasWork, List<String> types) {
      this(owner, isOwn, version, hasWork, types, Versions.UNKNOWN);
    }
  }

  record Polled(List<WorkerInput.Retry> requests) implements OfPoll {}

  /**
   * The stored state, adopted for this instance's event types.
   *
   * @param unfinished calls that the previous holder may have left incomplete
   * @param isChanged whether the adoption must be saved
   * @param dropped the types that the previous holder followed, and this instance does not
   * @param requests the stored requests, so that a skip precedes the first automatic attempt
   */
  record Loaded(
      List<Coverage> partitions,
      List<StoredBacklog> backlogs,
      List<Item> timers,
      List<Item> unfinished,
      boolean isChanged,
      List<String> dropped,
      List<WorkerInput.Retry> requests)
      implements OfLoad {

    /** Creates the state of a projection, whose database keeps the stuck streams. */
    public Loaded(List<Coverage> partitions, List<String> dropped) {
      this(partitions, List.of(), List.of(), List.of(), false, dropped, List.of());
    }
  }

  /**
   * A page of inputs, in the order of the log.
   *
   * @param events the number of events from which the items come; an event may have no item
   * @param bytes the size of those events
   * @param end the position that follows the log's last event
   * @param beganUs a time before the read began
   */
  record Fetched(List<Item> items, int events, long bytes, long next, long end, long beganUs)
      implements Result {}

  /**
   * A call has succeeded.
   *
   * @param timers all pending deadlines of the key
   * @param settledBefore the position that follows the key's last step
   */
  record Called(List<Item> timers, long settledBefore) implements OfCall {}

  /** A call has failed for a reason that concerns only its key. */
  record Threw(Throwable cause, String reason, String input, boolean isUnreadable)
      implements OfCall {}

  /**
   * The first items have been applied, or their streams are stuck. No item has been applied if the
   * worker has stopped at the first one.
   */
  record Committed(int items) implements OfCommit {}
}
