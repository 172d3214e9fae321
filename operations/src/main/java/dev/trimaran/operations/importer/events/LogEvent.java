package dev.trimaran.operations.importer.events;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.log.ContentType;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.RecordedEvent;
import dev.trimaran.events.client.streams.ReadResp;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * An event that was read from the source or the target.
 *
 * @param content everything that an import keeps, which excludes the position
 */
record LogEvent(LogPosition position, RecordedEvent content) {

  /** KurrentDB reports creation times in ticks of 100 nanoseconds. */
  private static final long TICKS_PER_MILLI = 10_000;

  static LogEvent of(ReadResp.ReadEvent.RecordedEvent read) {
    var id = read.getId().getStructured();
    boolean isJson = read.getMetadataOrDefault("content-type", "").equals("application/json");
    var event =
        ProposedEvent.newBuilder()
            .setId(bytes(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits())))
            .setType(read.getMetadataOrDefault("type", ""))
            .setContentType(isJson ? ContentType.JSON : ContentType.BINARY)
            .setData(read.getData())
            .setMetadata(read.getCustomMetadata());
    long ticks = Long.parseLong(read.getMetadataOrThrow("created"));
    return new LogEvent(
        new LogPosition(read.getCommitPosition(), read.getPreparePosition()),
        RecordedEvent.newBuilder()
            .setStream(read.getStreamIdentifier().getStreamName().toStringUtf8())
            .setRevision(read.getStreamRevision())
            .setCreated(Math.floorDiv(ticks, TICKS_PER_MILLI))
            .setEvent(event)
            .build());
  }

  static ByteString randomId() {
    return bytes(UUID.randomUUID());
  }

  static ByteString bytes(UUID id) {
    return ByteString.copyFrom(
        ByteBuffer.allocate(16)
            .putLong(id.getMostSignificantBits())
            .putLong(id.getLeastSignificantBits())
            .flip());
  }

  /** Returns an empty event that keeps this event's id, revision and creation time. */
  LogEvent placeholder() {
    var empty =
        ProposedEvent.newBuilder()
            .setId(id())
            .setType("$importSkipped")
            .setContentType(ContentType.BINARY);
    return new LogEvent(position, content.toBuilder().setEvent(empty).build());
  }

  String stream() {
    return content.getStream();
  }

  long revision() {
    return content.getRevision();
  }

  ByteString id() {
    return content.getEvent().getId();
  }

  /** Returns the name under which KurrentDB's tools show the event: {@code revision@stream}. */
  String name() {
    return revision() + "@" + stream();
  }
}
