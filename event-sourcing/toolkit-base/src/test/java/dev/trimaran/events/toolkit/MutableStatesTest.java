package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MutableStatesTest {
  record Added(int amount) {}

  record Cart(List<Integer> items, Map<String, int[]> totals) {}

  static final class Fluent {
    final String id = "fixed";
    private long total;

    Fluent add(int amount) {
      total += amount;
      return this;
    }
  }

  /** Immutable, although its getters assign fields. */
  static final class Memoized {
    final List<Integer> items;
    private @Nullable Integer sum;
    private transient int lookups;

    Memoized(List<Integer> items) {
      this.items = items;
    }

    int sum() {
      if (sum == null) {
        sum = items.stream().mapToInt(item -> item).sum();
      }
      return sum;
    }

    boolean has(int item) {
      lookups++;
      return lookups > 0 && items.contains(item);
    }
  }

  private final EventStore store =
      EventStore.over(new MemoryEventLog(), JsonEvents.of(Added.class));

  private static <S> Decider<Integer, S, Added> adding(S initial, BiFunction<S, Added, S> evolve) {
    return Decider.of(initial, (amount, state) -> List.of(new Added(amount)), evolve);
  }

  private <S> void assertRejected(S initial, Consumer<S> change) {
    var decider =
        adding(
            initial,
            (state, event) -> {
              change.accept(state);
              return state;
            });
    // The second call repeats the change, which may then have no effect.
    for (int call = 0; call < 2; call++) {
      assertThatThrownBy(() -> store.handle("a", decider, 1))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContainingAll(initial.getClass().getName(), "immutable");
    }
    assertThatThrownBy(() -> store.state("other", decider)).hasMessageContaining("immutable");
    assertThat(store.read("a")).isEmpty();
  }

  @Test
  void rejectsAnEvolveThatChangesAnyPartOfItsArgument() {
    assertRejected(new ArrayList<Integer>(), list -> list.add(1));
    assertRejected(new TreeSet<Integer>(), set -> set.add(1));
    assertRejected(new HashMap<>(Map.of("a", 0L)), map -> map.put("a", -1L));
    assertRejected(new AtomicLong(), AtomicLong::incrementAndGet);
    assertRejected(new StringBuilder(), text -> text.append('a'));
    assertRejected(new Fluent(), state -> state.add(1));
    assertRejected(new Cart(new ArrayList<>(), Map.of()), cart -> cart.items().add(1));
    assertRejected(
        new Cart(List.of(), Map.of("a", new int[1])),
        c -> c.totals().values().forEach(each -> each[0] = 1));
  }

  @Test
  void rejectsAChangeOfTheInitialStateDuringAReplay() {
    store.append("a", ExpectedRevision.ANY, List.of(new Added(1)));
    assertThatThrownBy(() -> store.state("a", adding(new Fluent(), (s, e) -> s.add(1))))
        .hasMessageContaining("immutable");
    assertThatThrownBy(
            () -> store.stateAt("a", adding(new Fluent(), (s, e) -> s.add(1)), Instant.MAX))
        .hasMessageContaining("immutable");
  }

  @Test
  void rejectsADecideThatChangesALaterStateAndThenThrows() {
    store.append("a", ExpectedRevision.ANY, List.of(new Added(1)));
    Decider<Integer, Fluent, Added> decider =
        Decider.of(
            new Fluent(),
            (amount, state) -> {
              state.add(amount);
              throw new IllegalArgumentException("too much");
            },
            (state, event) -> new Fluent().add((int) state.total + event.amount()));
    assertThatThrownBy(() -> store.handle("a", decider, 5)).hasMessageContaining("immutable");
  }

  @Test
  void acceptsADeciderThatSharesItsInitialStateWithARejectedOne() {
    Decider<Integer, List<Integer>, Added> lazilyMutable =
        adding(
            List.of(),
            (items, event) -> {
              List<Integer> own = items.isEmpty() ? new ArrayList<>() : items;
              own.add(event.amount());
              return own;
            });
    store.handle("a", lazilyMutable, 1);
    assertThatThrownBy(() -> store.handle("a", lazilyMutable, 2)).hasMessageContaining("immutable");
    assertThat(store.handle("b", adding(List.of(), (items, event) -> items), 1).events())
        .hasSize(1);
  }

  @Test
  void acceptsCachedResultsAndCopiedCollections() {
    Decider<Integer, Memoized, Added> decider =
        Decider.of(
            new Memoized(new ArrayList<>()),
            (amount, state) -> List.of(new Added(state.has(amount) ? 0 : amount + state.sum())),
            (state, event) -> {
              var items = new ArrayList<>(state.items);
              items.add(event.amount());
              return new Memoized(items);
            });
    store.handle("a", decider, 1);
    assertThat(store.handle("a", decider, 2).state().items).containsExactly(1, 3);
    assertThat(store.state("b", decider).sum()).isZero();
  }

  @Test
  @SuppressWarnings("NullAway") // An application without null checks may start from null.
  void acceptsANullStateAndAStateWithACycle() {
    assertThat(store.handle("a", adding((String) null, (s, e) -> "open"), 1).state()).isNotNull();
    Object[] cycle = new Object[1];
    cycle[0] = cycle;
    assertThat(store.handle("b", adding(cycle, (s, e) -> s), 1).events()).hasSize(1);
  }
}
