package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An earlier call of a configuration method does not silently hide a later call. */
class ProcessDefinitionTest {

  sealed interface Message {}

  sealed interface Payment extends Message {}

  record Placed() implements Message {}

  record Paid() implements Payment {}

  private final ProcessDefinition<Integer, Message> empty =
      ProcessDefinition.of("payment", decider(0));

  private static <C, E> Decider<C, Integer, E> decider(int initial) {
    return Decider.of(initial, (command, state) -> List.of(), (state, event) -> state);
  }

  @Test
  void appliesTheFirstMatchingClassAndRejectsAHiddenSubtype() {
    var ordered = empty.follows(Payment.class, e -> "payment").follows(Message.class, e -> "any");
    assertThat(ordered.processOf(new Paid())).isEqualTo("payment");
    assertThat(ordered.processOf(new Placed())).isEqualTo("any");

    List<Runnable> hidden =
        List.of(
            () -> empty.follows(Message.class, e -> "any").follows(Payment.class, e -> "payment"),
            () -> empty.commands(Message.class, decider(1)).commands(Paid.class, decider(2)),
            () ->
                Snapshots.of(Message.class, SnapshotPolicy.EXPLICIT)
                    .and(Paid.class, SnapshotPolicy.EXPLICIT, 2));
    for (Runnable declaration : hidden) {
      assertThatThrownBy(declaration::run)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(Message.class.getName());
    }
  }

  @Test
  void appliesSuccessiveRenamesOfADeadline() {
    var twice = empty.renamedDeadline("a", "b").renamedDeadline("b", "c");
    var back = twice.renamedDeadline("c", "a");

    assertThat(List.of("a", "b", "c")).map(twice::currentDeadlineName).containsOnly("c");
    assertThat(List.of("a", "b", "c")).map(back::currentDeadlineName).containsOnly("a");
  }
}
