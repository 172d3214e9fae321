package dev.trimaran.events.node.api.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.codec.Varints;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.api.protocol.Ids;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.reply.ReplyBuffer;
import dev.trimaran.events.node.model.Ticks;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes events as {@code ReadResp} messages. The output is byte for byte what the generated
 * protobuf classes produce, but no message objects are allocated. Fields that consecutive events
 * share (stream, type, content type and time) are encoded only once. This class is not thread-safe.
 *
 * <p>The encoder writes the following protobuf messages, shown with their field numbers:
 *
 * <pre>
 * ReadResp       ReadEvent event = 1
 * ReadEvent      RecordedEvent event = 1, RecordedEvent link = 2, commit_position = 3
 * RecordedEvent  id = 1, stream_identifier = 2, stream_revision = 3, prepare_position = 4,
 *                commit_position = 5, metadata = 6, custom_metadata = 7, data = 8
 * </pre>
 */
final class EventEncoder {

  private static final int WIRE_VARINT = 0;
  private static final int WIRE_BYTES = 2;
  private static final int ID_TEXT_LENGTH = 36;
  private static final int MAX_IDLE_BYTES = 512;

  private final boolean structured;

  // A resolved link alternates with its event, so each has its own fields.
  private final SharedFields eventFields = new SharedFields();
  private final SharedFields linkFields = new SharedFields();

  /**
   * Creates an encoder.
   *
   * @param structured true to write ids as two numbers, false to write them as text
   */
  EventEncoder(boolean structured) {
    this.structured = structured;
  }

  /**
   * Writes the message for one event.
   *
   * @param event the event, or null if a link points to an event that does not exist
   * @param link the link that pointed to the event, or null if the event was read directly
   */
  void write(@Nullable RecordedEvent event, @Nullable RecordedEvent link, ReplyBuffer out) {
    RecordedEvent read = link == null ? event : link;
    long position = read == null ? 0 : Positions.toClient(read.position());
    int eventBytes = event == null ? 0 : size(event, eventFields);
    int linkBytes = link == null ? 0 : size(link, linkFields);
    int inner = 1 + Varints.size(position);
    inner += event == null ? 0 : fieldSize(eventBytes);
    inner += link == null ? 0 : fieldSize(linkBytes);
    out.begin(fieldSize(inner), insertedBytes(event) + insertedBytes(link));
    out.tag(1, WIRE_BYTES);
    out.varint(inner);
    if (event != null) {
      out.tag(1, WIRE_BYTES);
      out.varint(eventBytes);
      writeRecorded(event, eventFields, out);
    }
    if (link != null) {
      out.tag(2, WIRE_BYTES);
      out.varint(linkBytes);
      writeRecorded(link, linkFields, out);
    }
    out.tag(3, WIRE_VARINT);
    out.varint(position);
  }

  static int insertedBytes(@Nullable RecordedEvent event) {
    return event == null
        ? 0
        : ReplyBuffer.insertedBytes(event.event().data())
            + ReplyBuffer.insertedBytes(event.event().metadata());
  }

  /**
   * Drops the encoded fields if their names are long, because an idle subscriber would keep them.
   */
  void trim() {
    eventFields.trim();
    linkFields.trim();
  }

  /** Returns the size of a length-delimited field, including its tag and length prefix. */
  private static int fieldSize(int bytes) {
    return 1 + Varints.size(bytes) + bytes;
  }

  private int size(RecordedEvent event, SharedFields shared) {
    shared.prepare(event);
    return fieldSize(idBytes(event.event().id()))
        + shared.streamField.length
        + 1
        + Varints.size(event.revision())
        + 2 * (1 + Varints.size(Positions.toClient(event.position())))
        + shared.kindFields.length
        + shared.createdField.length
        + fieldSize(event.event().metadata().length)
        + fieldSize(event.event().data().length);
  }

  /** Writes an event whose fields {@link #size} has prepared. */
  private void writeRecorded(RecordedEvent event, SharedFields shared, ReplyBuffer out) {
    id(event.event().id(), out);
    out.raw(shared.streamField);
    out.tag(3, WIRE_VARINT);
    out.varint(event.revision());
    out.tag(4, WIRE_VARINT);
    out.varint(Positions.toClient(event.position()));
    out.tag(5, WIRE_VARINT);
    out.varint(Positions.toClient(event.position()));
    out.raw(shared.kindFields);
    out.raw(shared.createdField);
    out.tag(7, WIRE_BYTES);
    out.varint(event.event().metadata().length);
    out.payload(event.event().metadata());
    out.tag(8, WIRE_BYTES);
    out.varint(event.event().data().length);
    out.payload(event.event().data());
  }

  // ---- ids: a UUID message holds either the two halves (field 1) or a string (field 2)

  private int idBytes(EventId id) {
    return fieldSize(structured ? structuredBytes(id) : ID_TEXT_LENGTH);
  }

  private static int structuredBytes(EventId id) {
    return 2 + Varints.size(id.high()) + Varints.size(id.low());
  }

  private void id(EventId id, ReplyBuffer out) {
    out.tag(1, WIRE_BYTES);
    out.varint(idBytes(id));
    if (structured) {
      out.tag(1, WIRE_BYTES);
      out.varint(structuredBytes(id));
      out.tag(1, WIRE_VARINT);
      out.varint(id.high());
      out.tag(2, WIRE_VARINT);
      out.varint(id.low());
    } else {
      out.tag(2, WIRE_BYTES);
      out.varint(ID_TEXT_LENGTH);
      out.raw(Ids.text(id).getBytes(UTF_8));
    }
  }

  // ---- fields that consecutive events share

  private static final class SharedFields {
    private String stream = "";
    private byte[] streamField = {};
    private String type = "";
    private ContentType contentType = ContentType.JSON;
    private long created = Long.MIN_VALUE;
    private byte[] kindFields = {};
    private byte[] createdField = {};
    private int createdDigits;

    void prepare(RecordedEvent event) {
      if (streamField.length == 0 || !event.stream().equals(stream)) {
        stream = event.stream();
        streamField = field(2, new Encoder(stream.length() + 8).u8(tagOf(3)).string(stream));
      }
      ContentType content = event.event().contentType();
      if (kindFields.length == 0 || content != contentType || !event.type().equals(type)) {
        contentType = content;
        type = event.type();
        kindFields = concat(entry("type", type), entry("content-type", content.text()));
      }
      if (event.created() != created) {
        created = event.created();
        byte[] digits = Long.toString(Ticks.ofMillis(created)).getBytes(UTF_8);
        // Most events have their own time, and only the digits at the end of the field differ.
        if (digits.length == createdDigits) {
          System.arraycopy(
              digits, 0, createdField, createdField.length - createdDigits, createdDigits);
        } else {
          createdField = entry("created", new String(digits, UTF_8));
          createdDigits = digits.length;
        }
      }
    }

    void trim() {
      if (streamField.length + kindFields.length > MAX_IDLE_BYTES) {
        stream = "";
        type = "";
        streamField = new byte[0];
        kindFields = new byte[0];
      }
    }
  }

  private static byte[] entry(String key, String value) {
    var entry = new Encoder(key.length() + value.length() + 8);
    return field(6, entry.u8(tagOf(1)).string(key).u8(tagOf(2)).string(value));
  }

  private static byte[] field(int number, Encoder content) {
    return array(new Encoder(content.size() + 8).u8(tagOf(number)).bytes(content.toBuffer()));
  }

  private static int tagOf(int field) {
    return field << 3 | WIRE_BYTES;
  }

  private static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  private static byte[] array(Encoder encoder) {
    ByteBuffer encoded = encoder.toBuffer();
    byte[] bytes = new byte[encoded.remaining()];
    encoded.get(bytes);
    return bytes;
  }
}
