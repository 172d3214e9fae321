package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.cache.interceptor.SimpleKey;

/** The text of keys is a stored format. */
class ClusterKeysTest {
  @Test
  void hasAFixedFormat() {
    assertThat(ClusterKeys.of("tea")).isEqualTo("tea");
    assertThat(ClusterKeys.of(42L)).isEqualTo("@Long2:42");
    assertThat(ClusterKeys.of("@Long2:42")).isEqualTo("@String9:@Long2:42");
    assertThat(ClusterKeys.of(new SimpleKey("a", null, TimeUnit.DAYS)))
        .isEqualTo("@(3 String1:a-java.util.concurrent.TimeUnit4:DAYS");
  }

  @Test
  void ignoresIterationOrder() {
    assertThat(ClusterKeys.of(new LinkedHashSet<>(List.of(2, 1))))
        .isEqualTo("@Set(2 Integer1:1Integer1:2");
    assertThat(ClusterKeys.of(new TreeMap<>(Map.of(1, 2, 3, 4)).reversed()))
        .isEqualTo("@Map(2 EntryInteger1:1Integer1:2EntryInteger1:3Integer1:4");
  }

  @Test
  void rejectsAnObjectThatOtherJvmsCannotCompare() {
    assertThatThrownBy(() -> ClusterKeys.of(List.of(new Object())))
        .hasMessageContaining("equals only itself");
  }
}
