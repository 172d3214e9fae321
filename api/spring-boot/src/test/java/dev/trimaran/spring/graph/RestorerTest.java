package dev.trimaran.spring.graph;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.MONDAY;
import static java.time.DayOfWeek.SUNDAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableTable;
import com.google.protobuf.Api;
import com.google.protobuf.Mixin;
import dev.trimaran.base.reflect.ClassFields;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import tools.jackson.databind.node.JsonNodeFactory;

class RestorerTest {
  private final GraphCodec codec = new GraphCodec(new StaticListableBeanFactory());

  static final class Lazy {
    final Object part;
    int memo;

    Lazy(Object part) {
      this.part = part;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Lazy lazy && part.equals(lazy.part);
    }

    @Override
    public int hashCode() {
      if (memo == 0) {
        memo = part.hashCode();
      }
      return memo;
    }
  }

  static final class Eager {
    final Object part;
    final int number;

    Eager(Object part) {
      this.part = part;
      number = part.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Eager eager && number == eager.number && part.equals(eager.part);
    }

    @Override
    public int hashCode() {
      return number;
    }
  }

  /** Differs from {@link Eager} only in the origin of its number. */
  record Entity(int number, Object part) {
    @Override
    public int hashCode() {
      return number;
    }
  }

  static final class Buckets {
    final Object[] slots = new Object[8];

    Buckets(Object key) {
      slots[key.hashCode() & 7] = key;
    }
  }

  static final class Role implements Serializable {
    private static final long serialVersionUID = 1;
    private static final Map<String, Role> ALL = new ConcurrentHashMap<>();
    final String name;
    final ArrayList<Role> implied = new ArrayList<>();

    private Role(String name) {
      this.name = name;
    }

    static Role of(String name) {
      return ALL.computeIfAbsent(name, Role::new);
    }

    private Object readResolve() {
      return of(name);
    }
  }

  static final class Unit {
    static final Map<String, Unit> ALL = Map.of("kg", new Unit());

    private Unit() {}
  }

  interface Policy {
    Policy NONE = new Policy() {};
  }

  static final class Draft implements Serializable {
    private static final long serialVersionUID = 1;
    transient @Nullable String editor = "Ada";

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
      in.defaultReadObject();
      editor = null;
    }
  }

  private Object copy(Object value) {
    return codec.decode(codec.encode(value));
  }

  /** Writes without checks, and replaces Monday by Friday, as if its hash code had changed. */
  private Object readElsewhere(Object value) {
    var out = new GraphWriter(new Forms(new StaticListableBeanFactory()), false);
    out.write(value, "");
    codec.local().encode(value); // Makes the classes known.
    String entry = new String(out.bytes.copy(), ISO_8859_1);
    return codec.decode(entry.replace("MONDAY", "FRIDAY").getBytes(ISO_8859_1));
  }

  @Test
  void recomputesHashCodesAndTables() {
    for (Function<DayOfWeek, Object> sample :
        List.<Function<DayOfWeek, Object>>of(
            Lazy::new,
            day -> new HashSet<>(List.of(new Lazy(new Lazy(day)))),
            day -> new Entity(7, day),
            day -> List.of(day, new Eager(List.of("text", LocalDate.EPOCH))),
            day -> ImmutableSet.of(day, SUNDAY))) {
      Object written = sample.apply(MONDAY);
      assertThat(written).hasSameHashCodeAs(sample.apply(MONDAY));
      Object read = readElsewhere(written);
      assertThat(read).isEqualTo(sample.apply(FRIDAY)).hasSameHashCodeAs(sample.apply(FRIDAY));
      assertThat(sample.apply(FRIDAY)).isEqualTo(read);
    }
  }

  @Test
  void storedHashCodesOfEnumsAreValidOnlyLocally() {
    for (Object value :
        List.of(new Eager(MONDAY), new Eager(Optional.of(String.class)), new Buckets(MONDAY))) {
      assertThatThrownBy(() -> codec.encode(value)).hasMessageContaining("stores a hash code");
      assertThat(codec.local().encode(value)).isNotEmpty();
      assertThatThrownBy(() -> readElsewhere(value)).hasMessageContaining("stores a hash code");
    }
  }

  @Test
  void keepsLibraryValuesBeforeAndAfterTheyCacheViewsAndHashCodes() {
    var pairs = ImmutableListMultimap.of("a", 1, "a", 2, "b", 3);
    for (Object value :
        List.of(
            Api.newBuilder().setName("a").addMixins(Mixin.newBuilder().setName("b")).build(),
            ImmutableList.of(MONDAY, SUNDAY).reverse(),
            ImmutableMap.of("a", MONDAY, "b", SUNDAY),
            ImmutableSortedMap.of("a", MONDAY, "b", SUNDAY),
            ImmutableBiMap.of("a", 1, "b", 2),
            HashBiMap.create(Map.of("a", 1, "b", 2)),
            ImmutableMultiset.of("a", "a", "b"),
            HashMultiset.create(List.of("a", "a", "b")),
            ImmutableTable.builder().put("a", 1, MONDAY).put("a", 2, SUNDAY).build(),
            HashBasedTable.create(ImmutableTable.of("a", 1, MONDAY)),
            JsonNodeFactory.instance.objectNode().put("id", 2L).put("name", "a").put("size", 1.5f),
            pairs,
            ImmutableSetMultimap.copyOf(pairs),
            ArrayListMultimap.create(pairs))) {
      assertThat(copy(value))
          .isEqualTo(value)
          .hasSameHashCodeAs(value)
          .hasToString(value.toString());
      assertThat(copy(value)).isEqualTo(value);
    }
  }

  @Test
  void singletonsKeepTheirIdentity() {
    List<Object> values = List.of(Role.of("a"), Role.of("a"), Policy.NONE);
    assertThat(copy(values)).isEqualTo(values);
  }

  @Test
  void declinesValuesThatCannotBeRestored() {
    Role cyclic = Role.of("cyclic");
    cyclic.implied.add(cyclic);
    assertThatThrownBy(() -> copy(cyclic)).hasMessageContaining("in a cycle");
    assertThatThrownBy(() -> copy(Unit.ALL)).hasMessageContaining("may be a singleton");
    assertThatThrownBy(() -> copy(new Draft())).hasMessageContaining("Draft.editor");
  }

  @Test
  void namesTheFlagForAFinalFieldThatCannotBeSet() {
    Field denied = ClassFields.of(Entity.class).all().getFirst(); // Every JDK protects a record.
    assertThatThrownBy(() -> ObjectForm.set(denied, new Entity(1, ""), 2))
        .isInstanceOf(UncacheableException.class)
        .hasMessageContaining("--enable-final-field-mutation=ALL-UNNAMED");
  }
}
