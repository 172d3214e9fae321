package dev.trimaran.events.toolkit.worker.core;

/** The action that a holder takes on its lease. */
public sealed interface LeaseAction {

  /** An action that is written together with the checkpoint. */
  sealed interface Write extends LeaseAction {
    /** Returns the owner to store. The stored form of a free lease is an empty string. */
    default String owner(String holder) {
      return switch (this) {
        case Keep() -> holder;
        case Release() -> "";
        case HandOver(String successor) -> successor;
      };
    }
  }

  /** Renews the lease. */
  record Keep() implements Write {}

  /** Frees the lease for any instance. */
  record Release() implements Write {}

  /** Passes the lease to an instance with a newer definition. */
  record HandOver(String successor) implements Write {}

  /** Writes nothing, because the lease is lost or the progress in memory is invalid. */
  record Abandon() implements LeaseAction {}
}
