package dev.trimaran.spring.graph;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.codec.Utf8;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.Stream;

/** The values that are written directly. All other forms consist of these. */
enum ScalarForm implements Form {
  STRING(String.class),
  BOOLEAN(Boolean.class),
  CHAR(Character.class),
  BYTE(Byte.class),
  SHORT(Short.class),
  INT(Integer.class),
  LONG(Long.class),
  FLOAT(Float.class),
  DOUBLE(Double.class),
  BYTES(byte[].class),
  CLASS(Class.class);

  /** Repeating a string up to this length is cheaper than looking for an earlier occurrence. */
  private static final int MAX_REPEATED_CHARS = 32;

  private final Class<?> type;

  ScalarForm(Class<?> type) {
    this.type = type;
  }

  static Optional<Form> find(Class<?> type) {
    return Stream.of(values()).filter(form -> form.type == type).map(Form.class::cast).findFirst();
  }

  /** Returns whether a local entry numbers a scalar. The distributed format repeats all scalars. */
  static boolean isNumberedLocally(Object value) {
    return value instanceof byte[]
        || (value instanceof String text && text.length() > MAX_REPEATED_CHARS);
  }

  @Override
  public void write(Object value, GraphWriter out) {
    switch (this) {
      case STRING -> writeString((String) value, out.bytes);
      case BOOLEAN -> out.bytes.flag((Boolean) value);
      case CHAR -> out.bytes.varint((Character) value);
      case BYTE, SHORT, INT, LONG -> out.bytes.varint(((Number) value).longValue());
      case FLOAT -> out.bytes.i32(Float.floatToRawIntBits((Float) value));
      case DOUBLE -> out.bytes.i64(Double.doubleToRawLongBits((Double) value));
      case BYTES -> out.bytes.bytes32((byte[]) value);
      case CLASS -> {
        out.forms.add((Class<?>) value);
        out.bytes.string(((Class<?>) value).getName());
      }
    }
    if (out.forms.isLocal && isNumberedLocally(value)) {
      out.register(value);
    }
  }

  private static void writeString(String text, Encoder out) {
    if (Utf8.isWellFormed(text)) {
      out.flag(true).string(text);
    } else {
      ByteBuffer units = ByteBuffer.allocate(Character.BYTES * text.length());
      units.asCharBuffer().put(text);
      out.flag(false).bytes(units);
    }
  }

  @Override
  public Object read(GraphReader in) throws DecodeException {
    Object value = readValue(in);
    return in.forms.isLocal && isNumberedLocally(value) ? in.register(value) : value;
  }

  private Object readValue(GraphReader in) throws DecodeException {
    return switch (this) {
      case STRING ->
          in.bytes.flag() ? in.bytes.string() : in.bytes.bytes().asCharBuffer().toString();
      case BOOLEAN -> in.bytes.flag();
      case CHAR -> (char) in.bytes.varint();
      case BYTE -> (byte) in.bytes.varint();
      case SHORT -> (short) in.bytes.varint();
      case INT -> (int) in.bytes.varint();
      case LONG -> in.bytes.varint();
      case FLOAT -> Float.intBitsToFloat(in.bytes.i32());
      case DOUBLE -> Double.longBitsToDouble(in.bytes.i64());
      case BYTES -> in.bytes.bytes32();
      case CLASS -> in.forms.knownClass(in.bytes.string());
    };
  }
}
