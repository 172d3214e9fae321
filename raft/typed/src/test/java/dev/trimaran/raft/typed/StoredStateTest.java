package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.typed.Accounts.Deposit;
import dev.trimaran.raft.typed.Accounts.Open;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States, commands and results come back as they were written, or are not stored. */
class StoredStateTest {

  /** A replica that can be replaced by one that has loaded its snapshot. */
  private static final class Node<M extends TypedMachine<C, R>, C, R> {
    final MachineType<M, C, R> type;
    Replica<M, C, R> replica;

    Node(Class<M> machine) {
      type = MachineType.of(machine);
      replica = new Replica<>(type, (step, state, outcome) -> {});
    }

    Outcome apply(C command) {
      return replica.apply(1, 1, type.encodeCommand(command));
    }

    void restart() throws IOException {
      byte[] snapshot = replica.snapshot().next();
      replica = new Replica<>(type, (step, state, outcome) -> {});
      replica.restore(new ByteArrayInputStream(snapshot));
    }
  }

  @Test
  void aSharedObjectSurvivesASnapshotAnUndoAndACopy() throws IOException {
    var node = new Node<>(Accounts.class);
    node.apply(new Open("ann"));
    node.restart();
    node.apply(new Deposit("ann", 1));
    assertThat(node.apply(new Deposit("nobody", 1))).isInstanceOf(Outcome.Failed.class);
    node.apply(new Deposit("ann", 2));

    assertThat(node.replica.query(Accounts::describe)).isEqualTo("ann=3/3");
    Accounts answer = node.replica.query(state -> state);
    for (Accounts copy : List.of(answer, node.replica.capture(() -> {}).get())) {
      copy.apply(new Deposit("ann", 4));
      assertThat(copy.describe()).isEqualTo("ann=7/7");
    }
  }

  /** Its constructor shares a list, and an immutable list that must not become shared. */
  static final class Aliases implements TypedMachine<String, Boolean> {
    final List<String> first = new ArrayList<>();
    final List<String> second = first;
    List<String> empty = List.of();
    List<String> alsoEmpty = List.of();

    @Override
    public Boolean apply(String word) {
      return first.add(word) && empty.add(word);
    }
  }

  @Test
  void theInitialStateSharesItsMutableObjectsEvenAfterASnapshot() throws IOException {
    var node = new Node<>(Aliases.class);
    node.restart();
    node.apply("a");
    Aliases state = node.replica.query(all -> all);
    assertThat(state.second).containsExactly("a");
    assertThat(state.alsoEmpty).isEmpty();
  }

  record Copied(List<String> words) {
    Copied {
      words = new ArrayList<>(words);
    }
  }

  record Doubled(int number) {
    Doubled {
      number *= 2;
    }
  }

  static final class Link {
    @Nullable Link next;
  }

  static final class Labeled extends HashMap<String, String> {
    String label = "";
  }

  /** Most of its commands leave a state that could not be read back. */
  static final class Careless implements TypedMachine<String, Doubled> {
    int commands;
    Map<String, String> map = Map.of();
    List<Copied> copies = List.of();
    List<String> list = List.of();
    Deque<String> deque = new LinkedList<>();
    Doubled doubled = new Doubled(0);
    Link link = new Link();

    @Override
    public Doubled apply(String command) {
      commands++;
      var copied = new Copied(List.of());
      copies = List.of(copied, copied);
      switch (command) {
        case "comparator" -> map = new TreeMap<>(Comparator.reverseOrder());
        case "access order" -> map = new LinkedHashMap<>(2, 1, true);
        case "filled access order" -> {
          map = new LinkedHashMap<>(2, 1, true);
          map.putAll(Map.of("a", "", "b", ""));
        }
        case "identity" -> map = new IdentityHashMap<>();
        case "subclass" -> map = new Labeled();
        case "cycle" -> link.next = link;
        case "constructor" -> doubled = new Doubled(1);
        case "copy" -> list = copied.words();
        case "two types" -> list = (LinkedList<String>) deque;
        default -> {}
      }
      return new Doubled(command.equals("result") ? 1 : 0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "comparator, Careless.map has a comparator",
    "access order, Careless.map is a java.util.LinkedHashMap",
    "filled access order, Careless.map is a java.util.LinkedHashMap",
    "identity, Careless.map is a java.util.IdentityHashMap",
    "subclass, Careless.map is a dev.",
    "cycle, Link.next contains itself",
    "constructor, Careless.doubled.number",
    "copy, Careless.list would be read back as two objects",
    "two types, Careless.deque shares a collection",
    "result, Doubled.number"
  })
  void anEarlyCommandFailsIfItsStateCannotBeStored(String command, String error)
      throws IOException {
    var node = new Node<>(Careless.class);
    assertThat(node.apply(command))
        .isInstanceOfSatisfying(
            Outcome.Failed.class, failed -> assertThat(failed.description()).contains(error));
    assertThat(node.apply("harmless")).isInstanceOf(Outcome.Returned.class);
    node.restart();
    Careless state = node.replica.query(all -> all);
    assertThat(state.commands).isOne();
    assertThat(state.copies.getFirst().words()).isSameAs(state.copies.getLast().words());
  }

  static final class Bounded implements TypedMachine<String, Integer> {
    final Map<String, String> recent = new LinkedHashMap<>(2, 1, true);

    @Override
    public Integer apply(String key) {
      return recent.size();
    }
  }

  @Test
  void anInitialStateThatCannotBeStoredFailsTheStart() {
    assertThatThrownBy(() -> MachineType.of(Bounded.class)).hasMessageContaining("Bounded.recent");
  }

  record Parts(List<String> first, List<String> second, Map<String, String> map) {}

  /** Its timer has a command with a shared list. */
  static final class Echo implements TimedMachine<Parts, Parts> {
    final List<Boolean> wasShared = new ArrayList<>();
    @Nullable Parts pending;

    @Override
    @SuppressWarnings("ReferenceEquality") // The test is about identity.
    public Parts apply(Parts parts, Instant now) {
      wasShared.add(parts.first() == parts.second());
      pending = pending == null ? parts : null;
      return parts;
    }

    @Override
    public Optional<Timer<Parts>> nextTimer() {
      return Optional.ofNullable(pending).map(parts -> new Timer<>(Instant.EPOCH, parts));
    }
  }

  @Test
  void commandsTimersAndResultsKeepTheirSharedParts() {
    var node = new Node<>(Echo.class);
    List<String> list = new ArrayList<>();
    Parts result = node.type.results().decode(node.apply(new Parts(list, list, Map.of())).encode());
    node.replica.apply(2, 1, new LogEntry(1, true, null, new byte[0]).encode());

    assertThat(result.first()).isSameAs(result.second());
    assertThat(node.replica.query(state -> state).wasShared).containsExactly(true, true);
  }

  @Test
  void aCommandWithRulesOfItsOwnIsNotProposed() {
    var parts = new Parts(List.of(), List.of(), new LinkedHashMap<>(2, 1, true));
    assertThatThrownBy(() -> MachineType.of(Echo.class).encodeCommand(parts))
        .hasMessageContaining("Parts.map");
  }
}
