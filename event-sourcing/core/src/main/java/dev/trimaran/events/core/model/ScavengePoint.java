package dev.trimaran.events.core.model;

/**
 * The point in the log at which a scavenge was started. A scavenge reclaims disk space: every node
 * removes exactly the events that readers could no longer see at this point. A scavenge point is
 * recorded as an event in {@link #STREAM}. The creation time of that event determines which events
 * have exceeded their stream's {@code $maxAge}.
 *
 * @param id the id of the scavenge point event, which identifies the scavenge
 * @param revision the revision of the scavenge point event
 * @param position the position of the scavenge point event
 * @param stopped whether an operator stopped the scavenge; events that have not been removed yet
 *     remain until the next scavenge
 */
public record ScavengePoint(EventId id, long revision, long position, boolean stopped) {

  /** The stream that contains the scavenge points. */
  public static final String STREAM = "$scavengePoints";

  /** The type of an event that starts a scavenge. */
  public static final String BEGIN = "$scavengePoint";

  /** The type of an event that stops the latest scavenge. */
  public static final String STOP = "$scavengeStopped";

  /** The value used before any scavenge has been started. */
  public static final ScavengePoint NONE = new ScavengePoint(new EventId(0, 0), -1, -1, true);

  /** Returns a copy of this point that is marked as stopped. */
  public ScavengePoint asStopped() {
    return new ScavengePoint(id, revision, position, true);
  }
}
