package dev.trimaran.spring.graph;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.Period;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.util.LinkedCaseInsensitiveMap;

class GraphCodecTest {
  private final GraphCodec codec = new GraphCodec(new StaticListableBeanFactory());

  record Box(Object content) {}

  record Declared(ResponseEntity<Page<String>> response) {}

  @SuppressWarnings("unchecked")
  private <T> T copy(T value) {
    return (T) codec.decode(codec.encode(value));
  }

  @Test
  void jdkValuesSurviveARoundTrip() {
    for (Object value :
        List.of(
            Locale.CANADA_FRENCH,
            Locale.ROOT,
            Currency.getInstance("EUR"),
            UTF_8,
            Path.of("a"),
            Year.of(5),
            ZoneOffset.UTC,
            Period.ofDays(1),
            LocalDateTime.MAX,
            TimeZone.getTimeZone("Asia/Tokyo"),
            new GregorianCalendar(2020, 1, 2),
            InetAddress.getLoopbackAddress(),
            OptionalLong.of(-1),
            Map.entry(1, 2),
            new BitSet(),
            String.class,
            new float[] {Float.NaN},
            new UUID[][] {{new UUID(1, 2)}},
            EnumSet.noneOf(Month.class),
            new EnumMap<>(Month.class),
            Collections.emptySortedMap(),
            Collections.nCopies(2, "a"),
            Collections.synchronizedList(List.of(1)),
            new HashMap<>(Map.of(1, 2)).entrySet(),
            Map.of(1, 2).keySet(),
            new Properties(),
            com.google.common.collect.ImmutableMap.of(
                "a", com.google.common.collect.ImmutableSet.of(1, 2)))) {
      assertThat(copy(value)).isEqualTo(value);
    }
  }

  @Test
  void collectionsKeepTheirBehavior() {
    for (Map<String, Integer> map :
        List.<Map<String, Integer>>of(
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER), new LinkedCaseInsensitiveMap<>())) {
      map.put("Tea", 1);
      Map<String, Integer> read = copy(Collections.unmodifiableMap(map));
      assertThat(read.get("TEA")).isOne();
      assertThatThrownBy(read::clear).isInstanceOf(UnsupportedOperationException.class);
    }
    List<String> shared = new ArrayList<>();
    List<List<String>> twice = copy(List.of(shared, shared));
    assertThat(twice.get(0)).isSameAs(twice.get(1));
    assertThat(copy(Sort.unsorted())).isSameAs(Sort.unsorted());
  }

  @Test
  void readsOnlyDeclaredClassesAndClassesThatItHasWritten() {
    Page<String> page = new PageImpl<>(List.of("a"), PageRequest.of(0, 1, Sort.by("name")), 9);
    var value =
        new Declared(
            ResponseEntity.ok()
                .contentType(MediaType.valueOf("text/plain;charset=UTF-8"))
                .body(page));
    assertThat(value.response.getHeaders().getContentType()).isNotNull();
    byte[] bytes = new GraphCodec(new StaticListableBeanFactory()).encode(value);
    assertThatThrownBy(() -> codec.decode(bytes))
        .hasMessageContaining("has not declared or cached");
    codec.declare(Declared.class);
    assertThat(codec.decode(bytes)).isEqualTo(value);
    for (int length = 0; length < bytes.length; length += 7) {
      byte[] truncated = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> codec.decode(truncated))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  record Doubled(int size) {
    Doubled {
      size *= 2;
    }
  }

  @Test
  void theErrorNamesTheFieldThatCannotBeEncoded() {
    for (Object content :
        List.of(
            (Runnable) () -> {},
            new IdentityHashMap<>(),
            new Doubled(1),
            Stream.empty(),
            new TreeSet<>(Comparator.comparing(String::length)))) {
      assertThatThrownBy(() -> codec.encode(new Box(List.of(content))))
          .isInstanceOf(UncacheableException.class)
          .hasMessageStartingWith("Box.content[");
    }
    Object deep =
        Stream.<Object>iterate("", Box::new).skip(GraphWriter.MAX_DEPTH).findFirst().orElseThrow();
    assertThatThrownBy(() -> codec.encode(deep)).hasMessageContaining("1000 levels");
  }
}
