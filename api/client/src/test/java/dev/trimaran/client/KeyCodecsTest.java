package dev.trimaran.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

class KeyCodecsTest {
  record Sorted(SortedSet<String> tags, List<Sorted> children) {}

  record Unsorted(List<Set<String>> tags) {}

  @Test
  void rejectsOnlyKeysWithUnsortedSets() {
    KeyCodecs.of(Sorted.class);
    assertThatThrownBy(() -> KeyCodecs.of(Unsorted.class)).hasMessageContaining("cannot be a key");
  }
}
