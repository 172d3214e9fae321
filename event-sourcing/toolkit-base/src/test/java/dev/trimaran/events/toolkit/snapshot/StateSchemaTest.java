package dev.trimaran.events.toolkit.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The schema of a state changes if any nested type changes. */
class StateSchemaTest {

  private static final class Before {
    record Item(int amount) {}

    record Array(Item[] items) {}

    record Arrays(List<Item>[] items) {}

    record Wildcard(List<? extends Item> items) {}

    record Plain(List<Item> items) {}
  }

  private static final class After {
    record Item(int cents) {}

    record Array(Item[] items) {}

    record Arrays(List<Item>[] items) {}

    record Wildcard(List<? extends Item> items) {}

    record Plain(List<Item> items) {}
  }

  private static void differ(Class<?> before, Class<?> after) {
    assertThat(StateSchema.hash(before, 1)).isNotEqualTo(StateSchema.hash(after, 1));
  }

  @Test
  void theSchemaIncludesTheElementTypesOfListsAndArrays() {
    differ(Before.Plain.class, After.Plain.class);
    differ(Before.Array.class, After.Array.class);
    differ(Before.Arrays.class, After.Arrays.class);
    differ(Before.Wildcard.class, After.Wildcard.class);
  }
}
