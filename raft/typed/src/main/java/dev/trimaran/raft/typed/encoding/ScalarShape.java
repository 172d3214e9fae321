package dev.trimaran.raft.typed.encoding;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** A value that is one JSON token. */
record ScalarShape(Function<String, Object> parser) implements Shape {

  private static final Map<Class<?>, Function<String, Object>> PARSERS =
      Map.ofEntries(
          Map.entry(boolean.class, Boolean::valueOf),
          Map.entry(Boolean.class, Boolean::valueOf),
          Map.entry(byte.class, Byte::valueOf),
          Map.entry(Byte.class, Byte::valueOf),
          Map.entry(short.class, Short::valueOf),
          Map.entry(Short.class, Short::valueOf),
          Map.entry(int.class, Integer::valueOf),
          Map.entry(Integer.class, Integer::valueOf),
          Map.entry(long.class, Long::valueOf),
          Map.entry(Long.class, Long::valueOf),
          Map.entry(float.class, Float::valueOf),
          Map.entry(Float.class, Float::valueOf),
          Map.entry(double.class, Double::valueOf),
          Map.entry(Double.class, Double::valueOf),
          Map.entry(Duration.class, Duration::parse),
          Map.entry(Instant.class, Instant::parse),
          Map.entry(LocalDate.class, LocalDate::parse),
          Map.entry(LocalTime.class, LocalTime::parse),
          Map.entry(LocalDateTime.class, LocalDateTime::parse),
          Map.entry(OffsetDateTime.class, OffsetDateTime::parse),
          Map.entry(char.class, text -> text.charAt(0)),
          Map.entry(Character.class, text -> text.charAt(0)),
          Map.entry(String.class, text -> text),
          Map.entry(BigDecimal.class, BigDecimal::new),
          Map.entry(BigInteger.class, BigInteger::new),
          Map.entry(UUID.class, UUID::fromString),
          Map.entry(byte[].class, text -> Base64.getDecoder().decode(text)));

  static boolean supports(Class<?> type) {
    return type.isEnum() || PARSERS.containsKey(type);
  }

  static ScalarShape of(Class<?> type) {
    if (!type.isEnum()) {
      return new ScalarShape(requireNonNull(PARSERS.get(type)));
    }
    Map<String, Object> constants = new LinkedHashMap<>();
    for (Object constant : requireNonNull(type.getEnumConstants())) {
      constants.put(((Enum<?>) constant).name(), constant);
    }
    return new ScalarShape(name -> Shape.named(constants, name, type));
  }

  @Override
  public void writeValue(Object value, JsonGenerator out, boolean canonical) {
    switch (value) {
      case Boolean flag -> out.writeBoolean(flag);
      case Integer number -> out.writeNumber(number);
      case Long number -> out.writeNumber(number);
      case Enum<?> constant -> out.writeString(constant.name());
      case byte[] bytes -> out.writeString(Base64.getEncoder().encodeToString(bytes));
      default -> out.writeString(value.toString());
    }
  }

  @Override
  public Object readValue(JsonParser in) {
    if (!in.currentToken().isScalarValue()) {
      Shape.expect(JsonToken.VALUE_STRING, in.currentToken());
    }
    return parser.apply(in.getString());
  }
}
