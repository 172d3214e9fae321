package dev.trimaran.apichaos.values;

import dev.trimaran.apichaos.values.ValueType.Container;
import dev.trimaran.apichaos.values.ValueType.Enumeration;
import dev.trimaran.apichaos.values.ValueType.Instance;
import dev.trimaran.apichaos.values.ValueType.Member;
import dev.trimaran.apichaos.values.ValueType.Scalar;
import dev.trimaran.apichaos.values.ValueType.Sealed;
import dev.trimaran.apichaos.values.ValueType.Struct;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws values, so that some fit a narrower or different type and others only just do not. */
record Samples(RandomGenerator random) {
  private static final UUID ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");
  private static final Instant TIME = Instant.parse("2026-03-01T10:15:30Z");

  <T> T pick(List<? extends T> all) {
    return all.get(random.nextInt(all.size()));
  }

  boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  Object of(ValueType type) {
    return switch (type) {
      case Scalar scalar -> pick(all(scalar));
      case Enumeration enumeration -> pick(enumeration.constants());
      case Container container -> content(container);
      case Sealed sealed -> of(pick(sealed.subtypes()));
      case Struct struct -> instance(struct);
    };
  }

  private static List<?> all(Scalar type) {
    return switch (type) {
      case BOOLEAN -> List.of(false, true);
      case SHORT -> List.of((short) 0, (short) 1, (short) -300);
      case INT, BOXED_INT -> List.of(0, 1, -7, 70_000, (1 << 24) + 1);
      case LONG, BOXED_LONG -> List.of(0L, 1L, 1_700_000_000_123L, (1L << 53) + 1);
      case FLOAT -> List.of(0f, 2f, 2.5f, 0.1f);
      case DOUBLE, BOXED_DOUBLE -> List.of(0d, 3d, 2.75, 0.1, 0.123456789012, 1e10);
      case DECIMAL ->
          Stream.of("12", "2.50", "0.1", "12345678901234567890.123").map(BigDecimal::new).toList();
      case STRING -> List.of("", "tea", "1", "true", "OPEN", ID.toString(), TIME.toString());
      case UUID -> List.of(ID, new UUID(0, 1));
      case INSTANT -> List.of(TIME, Instant.ofEpochSecond(1, 500));
    };
  }

  private Object content(Container type) {
    List<Object> elements =
        Stream.generate(() -> of(type.element())).limit(random.nextInt(4)).toList();
    return switch (type.kind()) {
      case OPTIONAL -> of(type.element());
      case LIST -> elements;
      case SET -> elements.stream().distinct().toList();
      case MAP -> {
        Map<String, Object> entries = new LinkedHashMap<>();
        elements.forEach(element -> entries.put("key" + entries.size(), element));
        yield entries;
      }
    };
  }

  private Instance instance(Struct type) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (Member member : type.members()) {
      values.put(member.name(), member.isNullable() && oneIn(8) ? null : of(member.type()));
    }
    return new Instance(type, values);
  }
}
