package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The encoding of one event within a command.
 *
 * <pre>
 * flags (1 byte) | id (16 bytes) | type | tags, if any | data | metadata
 * </pre>
 */
final class EventBytes {

  static final byte[] EMPTY = {};

  /** The minimum encoded size of an event, in bytes. */
  static final int MIN_BYTES = 20;

  // ---- the flags

  private static final int JSON = 1;
  static final int TAGS = 2;

  /** Set if a scavenge (the cleanup of deleted events) removed the event's data and metadata. */
  static final int SCAVENGED = 0x80;

  private EventBytes() {}

  static void encode(Encoder out, ProposedEvent event, boolean scavenged) {
    int flags = event.contentType() == ContentType.JSON ? JSON : 0;
    flags |= event.tags().isEmpty() ? 0 : TAGS;
    flags |= scavenged ? SCAVENGED : 0;
    out.u8(flags).i64(event.id().high()).i64(event.id().low()).string(event.type());
    if (!event.tags().isEmpty()) {
      out.varint(event.tags().size());
      event.tags().forEach(out::string);
    }
    out.bytes(ByteBuffer.wrap(event.data()));
    out.bytes(ByteBuffer.wrap(event.metadata()));
  }

  /**
   * Decodes an event.
   *
   * @param likelyType a string that the event shares if it equals the type
   * @param payload whether to read the data and metadata; if false, they are returned empty
   */
  static ProposedEvent decode(Decoder in, String likelyType, boolean payload)
      throws DecodeException {
    int flags = in.u8();
    var id = new EventId(in.i64(), in.i64());
    String type = in.string();
    List<String> tags = (flags & TAGS) == 0 ? List.of() : tags(in);
    ByteBuffer data = in.bytes();
    ByteBuffer metadata = in.bytes();
    return new ProposedEvent(
        id,
        type.equals(likelyType) ? likelyType : type,
        contentType(flags),
        payload ? array(data) : EMPTY,
        payload ? array(metadata) : EMPTY,
        tags);
  }

  private static List<String> tags(Decoder in) throws DecodeException {
    int count = in.count(1);
    List<String> tags = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      tags.add(in.string());
    }
    return tags;
  }

  static ContentType contentType(int flags) {
    return (flags & JSON) == 0 ? ContentType.BINARY : ContentType.JSON;
  }

  private static byte[] array(ByteBuffer view) {
    byte[] bytes = new byte[view.remaining()];
    view.get(bytes);
    return bytes;
  }
}
