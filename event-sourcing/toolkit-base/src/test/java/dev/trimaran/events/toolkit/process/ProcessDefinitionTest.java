package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.decider.Decider;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An earlier call of a configuration method does not hide a later call. */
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
  void routesAnEventByItsMostSpecificClassInEitherOrder() {
    for (var definition :
        List.of(
            empty.follows(Message.class, e -> "any").follows(Payment.class, e -> "payment"),
            empty.follows(Payment.class, e -> "payment").follows(Message.class, e -> "any"))) {
      assertThat(definition.processOf(new Paid())).isEqualTo("payment");
      assertThat(definition.processOf(new Placed())).isEqualTo("any");
    }
  }

  @Test
  void sendsACommandToTheDeciderOfItsMostSpecificClass() {
    var definition = empty.commands(Message.class, decider(1)).commands(Paid.class, decider(2));

    assertThat(definition.deciderOf(new Placed()).initial()).isEqualTo(1);
    assertThat(definition.deciderOf(new Paid()).initial()).isEqualTo(2);
  }

  @Test
  void appliesSuccessiveRenamesOfADeadline() {
    var twice = empty.renamedDeadline("a", "b").renamedDeadline("b", "c");
    var back = twice.renamedDeadline("c", "a");

    assertThat(List.of("a", "b", "c")).map(twice::currentDeadlineName).containsOnly("c");
    assertThat(List.of("a", "b", "c")).map(back::currentDeadlineName).containsOnly("a");
  }
}
