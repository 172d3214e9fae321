package dev.trimaran.events.node.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.base.Checks;
import dev.trimaran.events.client.log.EventQuery;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.RecordedEvent;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import java.nio.ByteBuffer;

/** Converts events and queries between their protobuf and internal forms. */
final class EventMessages {

  private static final int ID_BYTES = 16;

  private EventMessages() {}

  static EventId id(ByteString bytes) {
    Checks.argument(bytes.size() == ID_BYTES, "an event id must be a UUID of 16 bytes");
    ByteBuffer id = bytes.asReadOnlyByteBuffer();
    return new EventId(id.getLong(), id.getLong());
  }

  static dev.trimaran.events.core.model.ProposedEvent proposed(ProposedEvent message) {
    return new dev.trimaran.events.core.model.ProposedEvent(
        id(message.getId()),
        message.getType(),
        switch (message.getContentType()) {
          case JSON -> ContentType.JSON;
          case BINARY -> ContentType.BINARY;
          case UNRECOGNIZED ->
              throw new IllegalArgumentException("the content type must be JSON or BINARY");
        },
        message.getData().toByteArray(),
        message.getMetadata().toByteArray(),
        message.getTagsList());
  }

  /**
   * Converts an event to a message. The arrays are wrapped without copying, because no other code
   * uses the arrays of an event that was just read.
   */
  static RecordedEvent recorded(dev.trimaran.events.core.model.RecordedEvent event) {
    dev.trimaran.events.core.model.ProposedEvent proposed = event.event();
    ByteBuffer id = ByteBuffer.allocate(ID_BYTES);
    id.putLong(proposed.id().high()).putLong(proposed.id().low()).flip();
    return RecordedEvent.newBuilder()
        .setPosition(event.position())
        .setStream(event.stream())
        .setRevision(event.revision())
        .setCreated(event.created())
        .setEvent(
            ProposedEvent.newBuilder()
                .setId(ByteString.copyFrom(id))
                .setType(proposed.type())
                .setContentType(contentType(proposed.contentType()))
                .setData(UnsafeByteOperations.unsafeWrap(proposed.data()))
                .setMetadata(UnsafeByteOperations.unsafeWrap(proposed.metadata()))
                .addAllTags(proposed.tags()))
        .build();
  }

  private static dev.trimaran.events.client.log.ContentType contentType(ContentType type) {
    return switch (type) {
      case JSON -> dev.trimaran.events.client.log.ContentType.JSON;
      case BINARY -> dev.trimaran.events.client.log.ContentType.BINARY;
    };
  }

  static dev.trimaran.events.core.model.EventQuery query(EventQuery message) {
    return new dev.trimaran.events.core.model.EventQuery(
        message.getItemsList().stream()
            .map(item ->
                new dev.trimaran.events.core.model.EventQuery.Item(
                    item.getTypesList(), item.getTagsList()))
            .toList());
  }
}
