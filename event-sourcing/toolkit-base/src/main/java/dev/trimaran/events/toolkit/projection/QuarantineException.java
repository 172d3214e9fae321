package dev.trimaran.events.toolkit.projection;

/**
 * Reports that a projection has quarantined a stream: one of the stream's events failed, so that
 * event and all later events of the stream are not applied. Other streams continue. {@link
 * Projector#list} returns all quarantined streams.
 */
public final class QuarantineException extends RuntimeException {

  private static final long serialVersionUID = 1;

  QuarantineException(String projection, Quarantined stream) {
    super(
        "projection %s has quarantined stream %s: fix the cause and retry the stream, or skip the event (%s)"
            .formatted(projection, stream.stream(), stream.error()));
  }
}
