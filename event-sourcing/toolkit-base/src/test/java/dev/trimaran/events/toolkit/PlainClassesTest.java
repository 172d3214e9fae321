package dev.trimaran.events.toolkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshotException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;

/** Which fields of a class that is not a record are stored, and what happens when they change. */
class PlainClassesTest {

  record Deposited(int cents) {}

  interface Before {
    class Base {
      int balance;
    }

    class Account extends Base {}
  }

  interface After {
    class Base {
      int cents;
    }

    class Account extends Base {}
  }

  static final class Loose {
    public Object value = Instant.EPOCH;

    @Override
    public boolean equals(Object other) {
      return other instanceof Loose;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  static final class Cached {
    public String name = "";
    private int hashCode;
    private String password = "";
    private transient int calls;

    @JsonIgnore
    public String getPassword() {
      return password;
    }

    int calls() {
      return calls;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Cached cached && cached.name.equals(name);
    }

    @Override
    public int hashCode() {
      if (hashCode == 0) {
        hashCode = name.hashCode();
      }
      return hashCode;
    }
  }

  private final MemoryEventLog log = new MemoryEventLog();
  private final EventStore store =
      EventStore.over(log, JsonEvents.of(Deposited.class, Loose.class, Cached.class));

  private static <S> Decider<Integer, S, Deposited> account(S initial, Adder<S> adder) {
    return Decider.of(initial, (cents, state) -> List.of(new Deposited(cents)), adder::add);
  }

  private interface Adder<S> {
    S add(S state, Deposited event);
  }

  private static final Decider<Integer, Before.Account, Deposited> BEFORE =
      account(
          new Before.Account(),
          (state, event) -> {
            var next = new Before.Account();
            next.balance = state.balance + event.cents();
            return next;
          });

  private static final Decider<Integer, After.Account, Deposited> AFTER =
      account(
          new After.Account(),
          (state, event) -> {
            var next = new After.Account();
            next.cents = state.cents + event.cents();
            return next;
          });

  private static Snapshots snapshots(Class<?> state) {
    return Snapshots.of(state, SnapshotPolicy.everyEvents(100));
  }

  private <S> int balance(Snapshots snapshots, Decider<?, S, ?> decider, ToIntFunction<S> of) {
    return of.applyAsInt(store.keeping(snapshots).state("a", decider));
  }

  private void depositAndSnapshot() {
    store.append("a", ExpectedRevision.ANY, List.of(new Deposited(100), new Deposited(70)));
    assertThat(store.keeping(snapshots(Before.Account.class)).snapshot("a", BEFORE)).isTrue();
    store.append("a", ExpectedRevision.ANY, List.of(new Deposited(1)));
  }

  @Test
  void aSnapshotIsIgnoredAfterAnInheritedFieldWasRenamed() {
    depositAndSnapshot();
    assertThat(balance(snapshots(After.Account.class), AFTER, state -> state.cents)).isEqualTo(171);
  }

  @Test
  void theOnlyCopyKeepsFieldsWithoutGettersAndNeedsRecoveryAfterAChange() {
    depositAndSnapshot();
    log.truncate("a", 1);
    assertThat(balance(snapshots(Before.Account.class), BEFORE, state -> state.balance))
        .isEqualTo(171);

    Snapshots after = snapshots(After.Account.class);
    assertThatThrownBy(() -> balance(after, AFTER, state -> state.cents))
        .isInstanceOf(UnusableSnapshotException.class);
    Snapshots recovering =
        after.recovering(
            After.Account.class,
            old -> {
              var state = new After.Account();
              state.cents = old.as(Before.Account.class).balance;
              return Optional.of(state);
            });
    assertThat(balance(recovering, AFTER, state -> state.cents)).isEqualTo(171);
  }

  @Test
  void aFieldThatWouldChangeIsRejectedAlthoughEqualsOmitsIt() {
    assertThatThrownBy(() -> store.append("a", ExpectedRevision.ANY, List.of(new Loose())))
        .isInstanceOf(SerializationException.class)
        .hasMessageStartingWith("Loose.value is a java.time.Instant");
    store.append("a", ExpectedRevision.ANY, List.of(new Deposited(1)));
    assertThat(
            store
                .keeping(snapshots(Loose.class))
                .snapshot("a", account(new Loose(), (state, event) -> state)))
        .isFalse();
  }

  @Test
  void anEventOmitsItsCachesAndItsIgnoredFields() {
    var event = new Cached();
    event.name = "ada";
    assertThat(event.hashCode()).isNotZero();
    event.password = "secret";
    event.calls = 1;
    store.append("a", ExpectedRevision.ANY, List.of(event));
    assertThat(log.read(Read.stream("a")).events().getFirst().event().data())
        .asString(UTF_8)
        .isEqualTo("{\"name\":\"ada\"}");
    assertThat(((Cached) store.read("a").getFirst()).calls()).isZero();
  }
}
