package dev.trimaran.spring.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;

class KeyMemoTest {
  private final AtomicInteger calls = new AtomicInteger();
  private final KeyMemo memo = new KeyMemo(key -> "text " + calls.incrementAndGet());

  static final class Key {
    static final Key CONSTANT = new Key("1");
    @Nullable Object part;

    Key(@Nullable Object part) {
      this.part = part;
    }
  }

  private static List<Key> keys() {
    return Stream.<@Nullable Object>of(
            null,
            "",
            "1",
            1,
            1L,
            new Key("1"),
            Key.CONSTANT,
            List.of("a", "b"),
            List.of("ab"),
            Set.of("ab"),
            Map.of(1, 2),
            Map.of(1, 3),
            new Date(1),
            new Date(2),
            Optional.of(1),
            Optional.of(1L),
            PageRequest.of(1, 20, Sort.by("name")),
            PageRequest.of(1, 20, Sort.by("name").descending()))
        .map(Key::new)
        .toList();
  }

  @Test
  void encodesEachStateOnce() {
    List<String> texts = keys().stream().map(memo::textOf).toList();
    assertThat(texts).doesNotHaveDuplicates();
    assertThat(keys().stream().map(memo::textOf).toList()).isEqualTo(texts);
  }

  @Test
  void alwaysEncodesAKeyWithAHiddenLargeOrCyclicState() {
    var cyclic = new Key(null);
    cyclic.part = cyclic;
    for (Key key : List.of(new Key(new BitSet()), new Key("x".repeat(2000)), cyclic)) {
      String first = memo.textOf(key);
      assertThat(memo.textOf(key)).isNotEqualTo(first);
    }
  }

  @Test
  void doesNotStoreTheTextOfAKeyThatHasChanged() {
    var changing =
        new KeyMemo(key -> {
          ((Key) key).part = calls.incrementAndGet();
          return "text";
        });
    changing.textOf(new Key(0));
    changing.textOf(new Key(0));
    assertThat(calls).hasValue(2);
  }

  @Test
  void discardsTextsAtItsMemoryLimit() {
    String first = memo.textOf(new Key(0));
    for (int i = 0; i <= KeyMemo.MAX_CHARS / 900; i++) {
      memo.textOf(new Key("x".repeat(900) + i));
    }
    assertThat(memo.textOf(new Key(0))).isNotEqualTo(first);
  }
}
