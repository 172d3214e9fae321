package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Ordinary return values are cached without implementing anything. */
class ValueCodecTest {

  private record Author(String name, int born) {}

  private record Box<T>(@Nullable T content) {}

  private record Marked(Author author, Optional<Author> editor) implements Serializable {}

  private record Nothing() {}

  private final ValueCodec codec = new ValueCodec(getClass().getClassLoader());

  @Test
  void recordsAndTheirComponentsSurviveARoundTrip() {
    var ada = new Author("Ada", 1815);
    List<Object> values =
        List.of(
            ada,
            new Nothing(),
            new Box<>(null),
            new Box<>(new Box<>(new BigDecimal("0.10"))),
            new Marked(ada, Optional.of(ada)),
            List.of(ada, ada),
            Set.of(ada),
            new Author[] {ada},
            Map.of(ada, List.of(Optional.empty())),
            new ArrayList<>(List.of(ada, ada)).subList(0, 1),
            new HashMap<>(Map.of(ada, 1)).keySet(),
            Map.entry("first", ada),
            List.of(OptionalInt.of(1), OptionalLong.empty(), OptionalDouble.of(0.5)),
            new Box<>(Path.of("covers", "tides.png")),
            new Box<>(ZonedDateTime.parse("2024-07-01T10:00+02:00[Europe/Berlin]")));
    for (Object value : values) {
      assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
      assertThat(codec.decode(codec.encode(new Box<>(value)))).isInstanceOf(Box.class);
    }
  }

  @Test
  void stringsSurviveARoundTrip() {
    for (String text : List.of("", "plain", "\0\u00e9\ud83d\ude00", "\ud83d", "x".repeat(70_000))) {
      assertThat(codec.decode(codec.encode(text))).isEqualTo(text);
    }
  }

  @Test
  void theErrorNamesThePartThatCannotBeCopied() {
    assertThatThrownBy(() -> codec.encode(new Box<>(Thread.currentThread())))
        .hasMessageContaining("java.lang.Thread");
  }
}
