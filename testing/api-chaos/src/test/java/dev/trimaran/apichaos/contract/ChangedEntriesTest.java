package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Maps and caches whose entries another version of the application has written. */
@Tag("slow")
class ChangedEntriesTest {
  private final String name = Backend.unique();
  @AutoClose private final Trimaran before = Backend.TRIMARAN.connect();
  @AutoClose private final Trimaran after = Backend.TRIMARAN.connect();

  record Seat(String flight, int number) {}

  record WithGetter(String flight, int number) {
    public boolean isWindow() {
      return number % 6 == 0;
    }
  }

  record Repaired(String flight, int number) {
    @JsonIgnore
    public boolean isWindow() {
      return number % 6 == 0;
    }
  }

  private static void assertKeyChanged(Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            TrimaranException.Rejected.class,
            e -> assertThat(e.code()).isEqualTo("KEY_CLASS_CHANGED"));
  }

  @Test
  void aMapThatWasEmptyStillNoticesAnotherKeyClassAndOffersAWayForward() {
    var changed = after.map(name, WithGetter.class, String.class);
    assertThat(changed.get(new WithGetter("F1", 12))).isEmpty();
    before.map(name, Seat.class, String.class).put(new Seat("F1", 12), "sold");

    assertKeyChanged(() -> changed.putIfAbsent(new WithGetter("F1", 12), "sold again"));
    assertKeyChanged(() -> after.map(name, UUID.class, String.class).get(new UUID(0, 0)));
    assertThat(after.map(name, Repaired.class, String.class).get(new Repaired("F1", 12)))
        .contains("sold");
    var raw = after.map(name, String.class, String.class);
    assertThat(raw.remove(raw.iterator().next().getKey())).isTrue();
    assertThat(changed.putIfAbsent(new WithGetter("F1", 12), "sold again")).isTrue();
  }

  @Test
  void aLocalCopyNoticesAnotherKeyClass() throws InterruptedException {
    before.map(name, Seat.class, String.class).put(new Seat("F1", 12), "sold");
    try (var copy = after.map(name, WithGetter.class, String.class).localCopy()) {
      assertThat(copy.awaitReady(Backend.TIMEOUT)).isTrue();
      assertKeyChanged(() -> copy.get(new WithGetter("F1", 12)));
    }
  }

  interface Before {
    sealed interface Key {}

    record Aisle(int number) implements Key {}

    record Retired(int number) implements Key {}

    record Shelf(int row, int level) implements Key {}
  }

  interface After {
    sealed interface Key {}

    record Aisle(int number) implements Key {}

    record Shelf(int level, int row) implements Key {}
  }

  @Test
  void eachSubtypeOfAKeyIsCheckedAndAnUnknownSubtypeIsNoChange() {
    var old = before.map(name, Before.Key.class, String.class);
    old.put(new Before.Retired(1), "a");
    var changed = after.map(name, After.Key.class, String.class);
    for (int i = 0; i < 20; i++) {
      changed.put(new After.Aisle(i), "a");
    }
    old.put(new Before.Shelf(1, 2), "b");

    assertKeyChanged(() -> changed.get(new After.Shelf(2, 1)));
  }

  record Account(String owner, long cents) {}

  record Renamed(String owner, long balance) {}

  @JsonIgnoreProperties({"cents"})
  record Dropped(String owner, long balance) {}

  @Test
  void computeDoesNotBuildOnARenamedFieldUntilThePrintedDeclarationIsAdded() {
    before.map(name, String.class, Account.class).put("a", new Account("ada", 5000));

    assertThatThrownBy(
            () -> after.map(name, String.class, Renamed.class).compute("a", (_, old) -> old))
        .hasMessageContaining("@JsonIgnoreProperties({\"cents\"})");
    assertThat(after.map(name, String.class, Dropped.class).get("a"))
        .contains(new Dropped("ada", 0));
  }

  @Test
  void anUnreadableCacheEntryIsAMissOnlyForALoader() {
    var old = before.cache(name, String.class, Account.class);
    var changed = after.cache(name, String.class, Renamed.class);
    var loaded = new Renamed("ada", 7);
    old.put("a", new Account("ada", 5000));
    old.put("b", new Account("ada", 5000));

    assertThatThrownBy(() -> changed.get("a")).hasMessageContaining("may be a rename");
    assertThat(changed.getOrLoad("a", _ -> loaded)).isEqualTo(loaded);
    assertThat(changed.getOrRefresh("b", Duration.ofHours(1), Duration.ofHours(2), _ -> loaded))
        .isEqualTo(loaded);
    assertThat(changed.getAll(List.of("a", "b")).values()).containsExactly(loaded, loaded);
  }
}
