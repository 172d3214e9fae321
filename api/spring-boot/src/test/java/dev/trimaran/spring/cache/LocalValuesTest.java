package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import dev.trimaran.spring.graph.GraphCodec;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

class LocalValuesTest {
  private final LocalValues values =
      new LocalValues(
          new ValueCodec(getClass().getClassLoader()),
          new GraphCodec(new StaticListableBeanFactory()));

  /** Serialization reads the friends before the name. */
  static final class Person implements Serializable {
    private static final long serialVersionUID = 1;
    static final Person NOBODY = new Person("");

    final HashSet<Person> friends = new HashSet<>();
    final String name;

    Person(String name) {
      this.name = name;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Person person && Objects.equals(name, person.name);
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(name);
    }
  }

  record Box(Object content) {}

  private Object copy(Object value) {
    return values.decode(values.encode(value));
  }

  @Test
  void sharesTheCopyOfAnImmutableValue() {
    byte[] entry = values.encode(List.of(new Box(Optional.of(BigDecimal.ONE))));
    // A garbage collection between two hits discards the shared copy.
    Set<Object> hits = Collections.newSetFromMap(new IdentityHashMap<>());
    IntStream.range(0, 100).forEach(i -> hits.add(values.decode(entry.clone())));
    assertThat(hits).hasSizeLessThan(50);
  }

  @Test
  void distinguishesImmutableEntriesWithTheSameHashCode() {
    assertThat(List.of(copy("Aa"), copy("BB"))).containsExactly("Aa", "BB");
  }

  @Test
  void copiesAValueWithAnyMutablePartForEachHit() {
    for (Object part :
        List.of(
            new ArrayList<>(),
            Arrays.asList(1),
            new byte[1],
            new String[1],
            new Date(1),
            new Person("Ada"))) {
      byte[] entry = values.encode(new Box(List.of(Optional.of(part))));
      Object first = values.decode(entry);
      assertThat(values.decode(entry)).isNotSameAs(first);
    }
  }

  @Test
  void keepsTheClassesOfListsAndSpecialCollections() {
    for (Object value :
        List.of(
            List.of(1),
            List.of(1, 2, 3),
            Arrays.asList(1, null),
            Stream.of(1, null).toList(),
            Collections.emptyList(),
            Collections.singletonList(1),
            Collections.nCopies(9, 1),
            Collections.checkedList(new ArrayList<>(), String.class),
            Collections.newSetFromMap(new IdentityHashMap<>()),
            ImmutableSet.of(1, 2))) {
      assertThat(copy(value)).isEqualTo(value).hasSameClassAs(value);
    }
  }

  @Test
  void keepsTheComparatorOfAWrappedLibraryMap() {
    var sorted = ImmutableSortedMap.orderedBy(String.CASE_INSENSITIVE_ORDER).put("a", 1).build();
    assertThat(((Map<?, ?>) copy(Collections.unmodifiableMap(sorted))).get("A")).isEqualTo(1);
  }

  @Test
  void keepsTheOffsetOfAnAmbiguousLocalTime() {
    var time = ZonedDateTime.parse("2024-10-27T02:30+01:00[Europe/Berlin]");
    var both = List.of(time, time.withEarlierOffsetAtOverlap());
    assertThat(copy(both)).isEqualTo(both);
  }

  @Test
  void storesARepeatedStringOrArrayOnce() {
    for (Object part : List.of("x".repeat(1000), new byte[1000])) {
      assertThat(values.encode(new ArrayList<>(Collections.nCopies(100, part))))
          .hasSizeLessThan(2000);
    }
  }

  @Test
  void aSerializableConstantKeepsItsIdentity() {
    assertThat(values.decode(values.encode(Person.NOBODY))).isSameAs(Person.NOBODY);
  }

  @Test
  void aSetInACycleFindsItsElements() {
    var ada = new Person("Ada");
    ada.friends.add(ada);
    var copy = (Person) values.decode(values.encode(ada));
    assertThat(copy.friends.contains(ada)).isTrue();
  }
}
