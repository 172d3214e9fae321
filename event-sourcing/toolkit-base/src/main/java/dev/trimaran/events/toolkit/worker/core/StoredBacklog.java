package dev.trimaran.events.toolkit.worker.core;

import org.jspecify.annotations.Nullable;

/**
 * The inputs of a key that wait from a position on, as a checkpoint records them.
 *
 * @param reason why the first input has failed, or null if the key is catching up after a retry
 * @param input identifies the failed input if the position does not, and is otherwise empty
 */
public record StoredBacklog(
    String key,
    long position,
    @Nullable String reason,
    String input,
    Obstacle obstacle,
    MissedPrefix prefix) {

  public StoredBacklog(String key, long position, @Nullable String reason, String input) {
    this(key, position, reason, input, new Obstacle.FailedCall(), MissedPrefix.NONE);
  }

  public StoredBacklog withReason(@Nullable String other) {
    return new StoredBacklog(key, position, other, input, obstacle, prefix);
  }

  /** Returns the position from which the backlog has the events of a type. */
  long from(String type) {
    return Math.max(position, prefix.from(type));
  }

  /** Returns the time after which deadlines wait for this backlog, or {@link Settings#NEVER}. */
  public long holdsAfterUs() {
    return obstacle instanceof Obstacle.UnreadableEvent(long timeUs) ? timeUs : Settings.NEVER;
  }
}
