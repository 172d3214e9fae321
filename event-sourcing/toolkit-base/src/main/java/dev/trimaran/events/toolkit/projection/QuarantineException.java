package dev.trimaran.events.toolkit.projection;

/**
 * Reports that a read model is running without the events of a stream, because one of those events
 * failed. {@link Projector#list} returns all quarantined streams.
 */
public final class QuarantineException extends RuntimeException {

  private static final long serialVersionUID = 1;

  QuarantineException(String projection, Quarantined stream) {
    super(
        "projection %s has quarantined stream %s: fix the cause and retry the stream, or skip the event (%s)"
            .formatted(projection, stream.stream(), stream.error()));
  }
}
