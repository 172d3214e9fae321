package dev.trimaran.spring.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.interceptor.SimpleKey;

class KeyCodecTest {

  record OrderId(String region, long number) {}

  enum Size {
    SMALL
  }

  private final KeyCodec codec = new KeyCodec();

  /** Each supplier creates an equal key on every call. */
  private static List<Supplier<Object>> keys() {
    UUID id = UUID.randomUUID();
    return List.of(
        () -> "1",
        () -> 1,
        () -> 1L,
        () -> id,
        () -> Size.SMALL,
        () -> "SMALL",
        () -> LocalDate.of(2026, 1, 2),
        () -> Duration.ofMinutes(1),
        () -> SimpleKey.EMPTY,
        () -> new SimpleKey("a, b", "c"),
        () -> new SimpleKey("a", "b, c"),
        () -> new SimpleKey("a", null),
        () -> new SimpleKey("a", "null"),
        () -> new SimpleKey((Object) new int[] {1, 2}),
        () -> new SimpleKey((Object) new long[] {1, 2}),
        () -> new SimpleKey(1, 2),
        () -> new ArrayList<>(Arrays.asList("a", "b")),
        () -> List.of("a b"),
        () -> List.of(List.of("a"), "b"),
        () -> new OrderId("eu", 42),
        () -> new OrderId("eu4", 2),
        () -> new TreeSet<>(Set.of("a", "b")),
        () -> new SimpleKey(Set.of("a", "b"), 1),
        () -> new Point(1, 2));
  }

  /** A class that can be compared only with its own {@code equals} method. */
  private static final class Point {
    private final int x;
    private final int y;

    Point(int x, int y) {
      this.x = x;
      this.y = y;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Point point && point.x == x && point.y == y;
    }

    @Override
    public int hashCode() {
      return x;
    }
  }

  private String text(Object key) {
    return new String(codec.encode(key), UTF_8);
  }

  @ParameterizedTest
  @MethodSource("keys")
  void equalKeysHaveEqualBytes(Supplier<Object> key) {
    assertThat(codec.encode(key.get())).isEqualTo(codec.encode(key.get()));
  }

  @Test
  void differentKeysHaveDifferentBytes() {
    assertThat(keys()).extracting(key -> text(key.get())).doesNotHaveDuplicates();
    assertThat(codec.encode(new Point(1, 2))).isNotEqualTo(codec.encode(new Point(1, 3)));
  }

  /** An evicted key loses its entry, but must never map to the entry of another key. */
  @Test
  void doesNotReuseTheNumberOfAnEvictedKey() {
    Set<String> texts = new TreeSet<>();
    for (int i = 0; i <= KeyCodec.MAX_NUMBERED_KEYS; i++) {
      texts.add(text(new Point(i, 0)));
    }
    assertThat(texts).hasSize(KeyCodec.MAX_NUMBERED_KEYS + 1);
    assertThat(texts.add(text(new Point(0, 0)))).isTrue();
    assertThat(texts.add(text(new Point(KeyCodec.MAX_NUMBERED_KEYS, 0)))).isFalse();
  }

  @Test
  void aSlowHashCodeDoesNotDelayOtherKeys() {
    var entered = new CompletableFuture<Boolean>();
    var released = new CompletableFuture<Boolean>();
    Object slow =
        new Object() {
          @Override
          public boolean equals(Object other) {
            return this == other;
          }

          @Override
          public int hashCode() {
            entered.complete(true);
            return released.join().hashCode();
          }
        };
    Thread.ofPlatform().daemon().start(() -> codec.textOf(slow));
    entered.join();
    try {
      assertThat(CompletableFuture.supplyAsync(() -> codec.textOf(new Point(1, 2))))
          .succeedsWithin(Await.TIMEOUT);
    } finally {
      released.complete(true);
    }
  }
}
