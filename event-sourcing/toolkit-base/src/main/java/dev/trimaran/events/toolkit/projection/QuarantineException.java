package dev.trimaran.events.toolkit.projection;

/**
 * A read model continues without the events of a stream, because one of them failed. {@link
 * Projector#list} returns all such streams.
 */
public final class QuarantineException extends RuntimeException {

  private static final long serialVersionUID = 1;

  QuarantineException(String projection, Quarantined stream) {
    super(
        "projection %s has quarantined stream %s: fix the cause and retry the stream, or skip the event (%s)"
            .formatted(projection, stream.stream(), stream.error()));
  }
}
