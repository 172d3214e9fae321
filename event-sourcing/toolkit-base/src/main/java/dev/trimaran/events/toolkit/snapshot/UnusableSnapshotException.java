package dev.trimaran.events.toolkit.snapshot;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the state of a stream is unknown, because its first events are gone and their
 * snapshot is missing or cannot be used. Nothing has been written. See {@link
 * Snapshots#recovering}.
 */
public final class UnusableSnapshotException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  UnusableSnapshotException(String message) {
    super(message);
  }

  static UnusableSnapshotException missing(String stream, long first, @Nullable Object initial) {
    // The class of a collection of the JDK is often private.
    Class<?> type =
        initial == null || initial instanceof Collection || initial instanceof Map
            ? Object.class
            : initial.getClass();
    return new UnusableSnapshotException(
        """
        the state of stream %s is unknown, because its events before revision %s are gone and no \
        snapshot is known to include them. If the remaining events suffice, declare \
        store.keeping(Snapshots.NONE.replayingRemainingEvents(%s.class)). Otherwise restore the \
        events, and call store.snapshot before you truncate\
        """
            .formatted(stream, first, type.getSimpleName()));
  }
}
