package dev.trimaran.spring.graph;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.collect.HashBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.sun.management.ThreadMXBean;
import dev.trimaran.base.codec.Encoder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;

@Tag("slow")
class DamagedEntryTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final long MAX_ALLOCATED_BYTES = 48 << 20;

  private final GraphCodec codec = new GraphCodec(new StaticListableBeanFactory());

  record Pair(Object left, Object right) {}

  record Copying(List<Integer> numbers) {
    Copying {
      numbers = List.copyOf(numbers);
    }
  }

  /** Has the constant hash code that is often recommended for entities with generated IDs. */
  static final class Entity {
    final int id;
    final Set<Entity> related = new HashSet<>();

    Entity(int id) {
      this.id = id;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Entity entity && id == entity.id;
    }

    @Override
    public int hashCode() {
      return getClass().hashCode();
    }
  }

  private @Nullable Throwable decodeWithinBound(byte[] entry, String description) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    Throwable failure = catchThrowable(() -> codec.decode(entry));
    assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
        .as(description)
        .isLessThan(MAX_ALLOCATED_BYTES);
    if (failure != null) {
      assertThat(failure).as(description).isInstanceOf(RuntimeException.class);
    }
    return failure;
  }

  private void assertRejected(byte[] entry, String reason) {
    assertThat(decodeWithinBound(entry, reason)).hasMessageContaining(reason);
  }

  /** Renames a form, which gives the entry of a value that would be too expensive to build. */
  private byte[] renamed(Object value, String form, String replacement) {
    return new String(codec.encode(value), ISO_8859_1)
        .replace((char) form.length() + form, (char) replacement.length() + replacement)
        .getBytes(ISO_8859_1);
  }

  @Test
  void randomDamageNeedsBoundedMemory() {
    var owner = new Entity(1);
    owner.related.addAll(List.of(owner, new Entity(2)));
    List<byte[]> entries =
        Stream.of(
                owner,
                new PageImpl<>(
                    List.of(new Pair(LocalDate.EPOCH, BigDecimal.TEN)), PageRequest.of(1, 1), 9),
                new Object[] {
                  new long[][] {{1, 2}, {3}}, new byte[3], Pattern.compile("a+"), Locale.UK
                },
                new TreeMap<>(Map.of("a", Set.of(List.of(1)), "b", Optional.of(DayOfWeek.MONDAY))),
                ImmutableMap.of("a", ImmutableSet.of(1, 2, 3), "b", ImmutableList.of(4, 5)),
                List.of(ImmutableMultiset.of(1, 1, 2), HashBiMap.create(Map.of(1, 2))))
            .map(codec::encode)
            .toList();
    for (int seed = 0; seed < 6000; seed++) {
      var random = new Random(seed);
      byte[] entry = entries.get(seed % entries.size());
      for (int faults = random.nextInt(1, 4); faults > 0; faults--) {
        entry = damage(entry, random);
      }
      decodeWithinBound(entry, "seed " + seed);
    }
  }

  /** Replaces one byte by a small number, a large number, nothing, or a repeated passage. */
  private static byte[] damage(byte[] entry, Random random) {
    int at = random.nextInt(entry.length);
    var out = new Encoder(entry.length).raw(entry, 0, at);
    switch (random.nextInt(4)) {
      case 0 -> out.varint(random.nextInt(12));
      case 1 -> out.varint(random.nextInt() >>> random.nextInt(32));
      case 2 -> {
        int length = Math.min(random.nextInt(1, 9), entry.length - at);
        IntStream.range(0, random.nextInt(2000)).forEach(_ -> out.raw(entry, at, length));
      }
      default -> {}
    }
    return out.raw(entry, at + 1, entry.length - at - 1).copy();
  }

  @Test
  void rejectsNestedArraysThatAreTooLongOrTooDeep() {
    assertRejected(nestedArrays(50_000), "too short for its arrays");
    assertRejected(nestedArrays(1), "nested too deeply");
  }

  private static byte[] nestedArrays(int length) {
    var out =
        new Encoder(256).varint(GraphWriter.NEW_FORM).string(Object[].class.getName()).varint(0);
    for (int i = 0; i < GraphWriter.MAX_DEPTH; i++) {
      out.varint(length).varint(GraphWriter.FIRST_FORM);
    }
    return Arrays.copyOf(out.copy(), 60_000);
  }

  @Test
  void rejectsKeysWhoseHashingTakesExponentialTime() {
    Object sets = "";
    Object pairs = "";
    for (int i = 0; i < 80; i++) {
      sets = List.of(List.of(sets, 1), List.of(sets, 2));
      pairs = new Pair(pairs, pairs);
    }
    assertThat(codec.write(pairs).treeBytes()).isGreaterThan(Integer.MAX_VALUE);
    assertRejected(renamed(Arrays.asList(sets), "Collection", "HashSet"), "too long");
    assertRejected(renamed(Arrays.asList(pairs), "Collection", "HashSet"), "too long");
  }

  @Test
  void limitsCollisions() {
    List<Entity> entities = IntStream.range(0, 10_000).mapToObj(Entity::new).toList();
    for (String form : List.of("HashSet", "CopyOnWriteArraySet")) {
      assertRejected(renamed(new ArrayList<>(entities), "ArrayList", form), "too long");
    }
    var owner = new Entity(-1);
    owner.related.addAll(entities.subList(0, 1000));
    owner.related.forEach(child -> child.related.add(owner));
    assertThat(codec.write(owner).hasCycle()).isTrue();
  }

  @Test
  void limitsTheCopiesThatConstructorsMakeOfASharedList() {
    List<Integer> shared = List.copyOf(Collections.nCopies(5000, 1));
    List<Copying> rows = Stream.generate(() -> new Copying(shared)).limit(5000).toList();
    assertThatThrownBy(() -> codec.encode(rows)).hasMessageContaining("too long");
  }

  @Test
  void rejectsHugeNumbers() {
    var digits = new StringBuilder("7".repeat(200_000));
    assertRejected(renamed(digits, "StringBuilder", "BigInteger"), "too long");
    assertRejected(renamed(digits, "StringBuilder", "BigDecimal"), "too long");
  }

  @Test
  void neverHashesAUrl() throws IOException {
    Object url = URI.create("file:/a").toURL(); // Without a host, even a failure causes no lookup.
    assertRejected(renamed(Arrays.asList(new Pair(url, 1)), "Collection", "HashSet"), "DNS");
    assertThatThrownBy(() -> codec.encode(Set.of(url))).hasMessageContaining("DNS");
    assertThat(codec.encode(Map.of("home", url))).isNotEmpty();
  }
}
