package dev.trimaran.spring.graph;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The common values that a local entry holds as numbers, because parsing their text is slow. */
enum LocalScalar implements Form {
  DECIMAL(BigDecimal.class),
  ID(UUID.class),
  DURATION(Duration.class),
  INSTANT(Instant.class),
  DATE(LocalDate.class),
  DATE_TIME(LocalDateTime.class),
  OFFSET(ZoneOffset.class);

  /** A long can hold any number with this many digits. */
  private static final int LONG_DIGITS = 18;

  private final Class<?> type;

  LocalScalar(Class<?> type) {
    this.type = type;
  }

  static Optional<Form> find(Class<?> type) {
    return Stream.of(values()).filter(form -> form.type == type).map(Form.class::cast).findFirst();
  }

  @Override
  public void write(Object value, GraphWriter out) {
    Encoder bytes = out.bytes;
    switch (this) {
      case DECIMAL -> writeDecimal((BigDecimal) value, out);
      case ID ->
          bytes
              .i64(((UUID) value).getMostSignificantBits())
              .i64(((UUID) value).getLeastSignificantBits());
      case DURATION -> bytes.i64(((Duration) value).getSeconds()).i32(((Duration) value).getNano());
      case INSTANT ->
          bytes.i64(((Instant) value).getEpochSecond()).i32(((Instant) value).getNano());
      case DATE -> writeDate((LocalDate) value, bytes);
      case DATE_TIME -> {
        writeDate(((LocalDateTime) value).toLocalDate(), bytes);
        bytes.i64(((LocalDateTime) value).toLocalTime().toNanoOfDay());
      }
      case OFFSET -> bytes.i32(((ZoneOffset) value).getTotalSeconds());
    }
  }

  private static void writeDecimal(BigDecimal number, GraphWriter out) {
    if (isLarge(number)) {
      out.bytes.flag(true).bytes32(number.unscaledValue().toByteArray()).i32(number.scale());
      out.register(number);
    } else {
      out.bytes.flag(false).varint(number.unscaledValue().longValue()).i32(number.scale());
    }
  }

  static boolean isLarge(Object value) {
    return value instanceof BigDecimal number && number.precision() > LONG_DIGITS;
  }

  private static void writeDate(LocalDate date, Encoder bytes) {
    bytes.i32(date.getYear()).u8(date.getMonthValue()).u8(date.getDayOfMonth());
  }

  @Override
  public Object read(GraphReader in) throws DecodeException {
    Decoder bytes = in.bytes;
    return switch (this) {
      case DECIMAL ->
          bytes.flag()
              ? in.register(new BigDecimal(new BigInteger(bytes.bytes32()), bytes.i32()))
              : BigDecimal.valueOf(bytes.varint(), bytes.i32());
      case ID -> new UUID(bytes.i64(), bytes.i64());
      case DURATION -> Duration.ofSeconds(bytes.i64(), bytes.i32());
      case INSTANT -> Instant.ofEpochSecond(bytes.i64(), bytes.i32());
      case DATE -> readDate(bytes);
      case DATE_TIME -> readDate(bytes).atTime(LocalTime.ofNanoOfDay(bytes.i64()));
      case OFFSET -> ZoneOffset.ofTotalSeconds(bytes.i32());
    };
  }

  private static LocalDate readDate(Decoder bytes) throws DecodeException {
    return LocalDate.of(bytes.i32(), bytes.u8(), bytes.u8());
  }
}
