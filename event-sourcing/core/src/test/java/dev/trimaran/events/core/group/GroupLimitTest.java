package dev.trimaran.events.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a group's reads and retries while memory is scarce. */
final class GroupLimitTest {

  private static final int TIMEOUT_MS = GroupSettings.defaults().messageTimeoutMs();

  private final GroupHarness shell = new GroupHarness(GroupSettings.defaults());

  private int held() {
    return shell.group.measure(shell.now).held();
  }

  @Test
  void aGroupWithoutConsumersHoldsOnlyItsOldestMessage() {
    shell.append(100);
    assertThat(held()).isOne();
    shell.connect(1, 10);
    assertThat(held()).isEqualTo(100);
  }

  @Test
  void withoutReadAheadAGroupReadsOnlyWhileAConsumerHasRoom() {
    shell.append(100);
    shell.step(new GroupInput.Limit(Long.MAX_VALUE, false));
    shell.connect(1, 10);
    assertThat(held()).isEqualTo(1 + shell.settings.readBatchSize());
  }

  @Test
  void unacknowledgedMessagesCountTowardTheReadLimit() {
    shell.append(100);
    shell.step(new GroupInput.Limit(1, true));
    shell.connect(1, 1_000);
    assertThat(shell.placesOf(1)).containsExactly(0L);
    shell.ack(1, 0);
    assertThat(held()).isEqualTo(shell.settings.readBatchSize());
  }

  @Test
  void aMessageThatWasNeverSentMovesToAnotherConsumerWithoutARetry() {
    shell.connect(1, 1);
    shell.connect(2, 1);
    shell.append(1);
    shell.step(new GroupInput.Deferred(List.of(GroupHarness.id(0))));
    shell.pass(TIMEOUT_MS);
    assertThat(shell.recalled).containsExactly(GroupHarness.id(0));
    assertThat(shell.has(2)).extracting(GroupEffect.Deliver::retries).containsExactly(0);
  }

  @Test
  void theTimeoutOfADeferredMessageStartsWhenItIsSent() {
    shell.connect(1, 1);
    shell.append(1);
    shell.step(new GroupInput.Deferred(List.of(GroupHarness.id(0))));
    shell.pass(TIMEOUT_MS - 1);
    shell.step(new GroupInput.Sent(1, GroupHarness.id(0)));
    shell.pass(TIMEOUT_MS - 1);
    assertThat(shell.delivered).hasSize(1);
    shell.pass(1);
    assertThat(shell.delivered).extracting(GroupEffect.Deliver::retries).containsExactly(0, 1);
  }

  @Test
  void unsentMessagesKeepTheirOrderWhenTheFirstTimesOut() {
    shell.connect(1, 10);
    for (int place = 0; place < 2; place++) {
      shell.append(1);
      shell.step(new GroupInput.Deferred(List.of(GroupHarness.id(place))));
      shell.pass(TIMEOUT_MS / 2);
    }
    assertThat(shell.recalled).containsExactly(GroupHarness.id(1), GroupHarness.id(0));
    assertThat(shell.placesOf(1)).containsExactly(0L, 1L, 0L, 1L);
  }
}
