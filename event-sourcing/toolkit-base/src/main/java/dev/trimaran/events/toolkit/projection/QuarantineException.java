package dev.trimaran.events.toolkit.projection;

/**
 * Reports an event that has {@linkplain Quarantined failed} in a projection. {@link Projector#list}
 * returns all such events.
 */
public final class QuarantineException extends RuntimeException {

  private static final long serialVersionUID = 1;

  QuarantineException(String projection, Quarantined stream) {
    this(describe(projection, stream));
  }

  private QuarantineException(String message) {
    super(message);
  }

  /** Describes an entry of the partition that has the given checkpoint. */
  static QuarantineException of(String projection, Quarantined entry, long checkpoint) {
    return Quarantine.isStop(entry, checkpoint)
        ? new QuarantineException(ProjectionException.describeStop(projection, entry))
        : new QuarantineException(projection, entry);
  }

  static String describe(String projection, Quarantined stream) {
    return """
    projection %s has quarantined stream %s: fix the cause and retry the stream, or skip the \
    event (%s)\
    """
        .formatted(projection, stream.stream(), stream.error());
  }
}
