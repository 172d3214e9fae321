package dev.trimaran.server.admission;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import dev.trimaran.base.memory.HeapSizes;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap of a protobuf message without parsing it. Two bytes can become an object, so
 * the length of a message says little about that size.
 */
final class ParsedSize {

  /** The heap that one byte can become, in a message of unknown fields. */
  static final int MAX_EXPANSION = 128;

  /** The result of a measurement that was stopped. No account grants this much. */
  private static final long TOO_MANY_BYTES = Long.MAX_VALUE / 4;

  private static final int OBJECT_BYTES = 24;
  private static final int FIELD_BYTES = 5;
  private static final int UNKNOWN_FIELD_BYTES = 256;
  private static final int LIST_ELEMENT_BYTES = 16;

  /** The parser rejects deeper messages. */
  private static final int MAX_DEPTH = 100;

  private final CodedInputStream in;
  private final long maxBytes;
  private long bytes;
  private int largestField;

  private ParsedSize(CodedInputStream in, long maxBytes) {
    this.maxBytes = maxBytes;
    this.in = in;
  }

  /**
   * Measures a message, but stops beyond {@code maxBytes}. For an invalid one, the result covers
   * what the parser builds until it fails.
   */
  static ParsedSize of(Descriptor type, CodedInputStream in, long maxBytes) {
    var size = new ParsedSize(in, maxBytes);
    try {
      size.message(type, 0);
    } catch (IOException e) {
      size.bytes += in.getTotalBytesRead();
    }
    return size;
  }

  long bytes() {
    return bytes > maxBytes ? TOO_MANY_BYTES : bytes;
  }

  /** Returns the length of the longest text or byte string, which the parser may copy twice. */
  int largestField() {
    return largestField;
  }

  private void message(Descriptor type, int depth) throws IOException {
    bytes += OBJECT_BYTES + (long) FIELD_BYTES * type.getFieldCount();
    int openGroups = 0; // No request has groups, so their contents are unknown fields.
    for (int tag = in.readTag(); tag != 0 && bytes <= maxBytes; tag = in.readTag()) {
      int wireType = WireFormat.getTagWireType(tag);
      FieldDescriptor field =
          openGroups > 0 ? null : type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      boolean isKnown = field != null && field.getLiteType().getWireType() == wireType;
      if (!isKnown) {
        bytes += UNKNOWN_FIELD_BYTES;
      }
      switch (wireType) {
        case WireFormat.WIRETYPE_START_GROUP -> openGroups++;
        case WireFormat.WIRETYPE_END_GROUP -> openGroups--;
        case WireFormat.WIRETYPE_LENGTH_DELIMITED -> delimited(field, depth);
        default -> {
          in.skipField(tag);
          bytes += field != null && field.isRepeated() ? LIST_ELEMENT_BYTES : 0;
        }
      }
    }
  }

  private void delimited(@Nullable FieldDescriptor field, int depth) throws IOException {
    int length = in.readRawVarint32();
    if (field != null && field.getType() == FieldDescriptor.Type.MESSAGE && depth <= MAX_DEPTH) {
      int outer = in.pushLimit(length);
      message(field.getMessageType(), depth + 1);
      in.popLimit(outer);
    } else if (field != null && field.isPackable()) {
      int outer = in.pushLimit(length);
      while (!in.isAtEnd()) {
        in.readRawByte();
        bytes += LIST_ELEMENT_BYTES;
      }
      in.popLimit(outer);
    } else {
      in.skipRawBytes(length);
      // One character outside Latin-1 doubles the size of a string.
      boolean isText = field != null && field.getType() == FieldDescriptor.Type.STRING;
      int size = isText ? 2 * length : length;
      bytes += OBJECT_BYTES + HeapSizes.ofArray(size);
      largestField = Math.max(largestField, size);
    }
  }
}
