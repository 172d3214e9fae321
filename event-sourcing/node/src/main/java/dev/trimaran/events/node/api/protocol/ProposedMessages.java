package dev.trimaran.events.node.api.protocol;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamNames;
import java.util.List;
import java.util.Map;

/**
 * Validates the stream names and events in append requests, and converts them to internal types.
 */
public final class ProposedMessages {

  private static final String TYPE = "type";
  private static final String CONTENT_TYPE = "content-type";
  private static final byte[] NO_BYTES = {};

  private ProposedMessages() {}

  /**
   * Decodes the name of a stream to be written, and checks that clients may write to that stream.
   */
  public static String stream(StreamIdentifier identifier, EventLimits limits) {
    String stream = name(identifier, limits);
    String rejection = StreamNames.rejectionReason(stream);
    if (!rejection.isEmpty()) {
      throw Failures.accessDenied(rejection);
    }
    return stream;
  }

  /** Reads the name of a stream. */
  public static String name(StreamIdentifier identifier, EventLimits limits) {
    ByteString name = identifier.getStreamName();
    if (name.isEmpty() || name.size() > limits.streamNameBytes() || !name.isValidUtf8()) {
      throw Failures.invalid(
          "a stream name must be 1 to " + limits.streamNameBytes() + " bytes of UTF-8");
    }
    return name.toStringUtf8();
  }

  /** Checks an event with this many bytes of data and metadata, and returns it without them. */
  public static ProposedEvent header(
      UUID id, Map<String, String> metadata, int bytes, EventLimits limits) {
    String type = required(metadata, TYPE);
    String contentType = required(metadata, CONTENT_TYPE);
    EventId eventId = Ids.read(id);

    if (bytes < 0 || bytes > limits.eventBytes()) {
      throw Failures.eventTooLarge(Ids.text(eventId), bytes, limits.eventBytes());
    }
    return new ProposedEvent(
        eventId, type, ContentType.of(contentType), NO_BYTES, NO_BYTES, List.of());
  }

  private static String required(Map<String, String> metadata, String property) {
    String value = metadata.get(property);
    if (value == null || value.isEmpty()) {
      throw Failures.missingMetadata(property);
    }
    return value;
  }
}
