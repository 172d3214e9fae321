package dev.trimaran.events.toolkit.snapshot;

/**
 * Thrown when the state of a stream is unknown, because its first events are gone and their
 * snapshot cannot be used. Nothing has been written. See {@link Snapshots#recovering}.
 */
public final class UnusableSnapshotException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  UnusableSnapshotException(String message) {
    super(message);
  }
}
