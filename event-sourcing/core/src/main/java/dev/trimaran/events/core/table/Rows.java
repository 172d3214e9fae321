package dev.trimaran.events.core.table;

import dev.trimaran.events.core.model.Direction;
import org.jspecify.annotations.Nullable;

/**
 * Looks up rows.
 *
 * @param <X> the exception thrown when a read fails
 */
@FunctionalInterface
public interface Rows<X extends Exception> {

  /**
   * Returns the row with a key, or else the nearest row of the same name in a direction. Returns
   * null if there is no such row.
   */
  @Nullable Row seek(RowKey key, Direction direction) throws X;

  /** Returns the nearer of two results of {@link #seek}. The newer row wins a tie. */
  static @Nullable Row nearer(@Nullable Row newer, @Nullable Row older, Direction direction) {
    if (newer == null || older == null) {
      return newer == null ? older : newer;
    }
    int order = older.key().compareTo(newer.key());
    boolean isOlderNearer = direction == Direction.FORWARDS ? order < 0 : order > 0;
    return isOlderNearer ? older : newer;
  }
}
