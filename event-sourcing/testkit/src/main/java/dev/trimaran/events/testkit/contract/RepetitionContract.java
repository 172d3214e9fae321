package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.all;
import static dev.trimaran.events.testkit.contract.Samples.any;
import static dev.trimaran.events.testkit.contract.Samples.event;
import static dev.trimaran.events.testkit.contract.Samples.events;
import static dev.trimaran.events.testkit.contract.Samples.fresh;
import static dev.trimaran.events.testkit.contract.Samples.stream;
import static dev.trimaran.events.testkit.contract.Samples.tagged;
import static dev.trimaran.events.testkit.contract.Samples.unless;
import static dev.trimaran.events.testkit.contract.Samples.violations;
import static dev.trimaran.events.testkit.contract.Samples.written;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests that retried appends are idempotent. */
interface RepetitionContract extends LogUnderTest {

  private static AppendResult.Written again(AppendResult.Written first) {
    return new AppendResult.Written(first.revisions(), first.position(), true);
  }

  @Test
  @DisplayName("A retried append returns its original result")
  default void anAppendThatIsSentAgainIsToldWhatBecameOfIt() {
    String stream = fresh("order");
    Append append = Append.to(stream, ExpectedRevision.NO_STREAM, events(3));
    AppendResult.Written first = written(log(), append);
    assertThat(log().append(append)).isEqualTo(again(first));
    written(log(), all(any(stream, event("Happened"))));
    assertThat(log().append(append)).isEqualTo(again(first));
    assertThat(stream(log(), stream)).hasSize(4);
  }

  @Test
  @DisplayName("A partial retry must repeat consecutive events in order")
  default void aPartOfAnAppendIsNoRepetitionUnlessItIsInOrder() {
    String stream = fresh("order");
    ProposedEvent[] sent = events(3).toArray(ProposedEvent[]::new);
    written(log(), all(any(stream, sent)));
    assertThat(written(log(), all(any(stream, sent[1], sent[2]))).repeated()).isTrue();
    List<Append> others =
        List.of(
            all(any(stream, sent[1], sent[0], sent[2])),
            all(any(stream, sent[0], sent[2])),
            all(any(stream, sent[2], event("Happened"))),
            all(any(stream, event("Happened"), sent[0])));
    for (Append other : others) {
      assertThat(violations(log(), other))
          .containsExactly(new AppendResult.Violation(0, stream, ExpectedRevision.ANY, 2));
    }
    assertThat(stream(log(), stream)).hasSize(3);
  }

  @Test
  @DisplayName("A retry is recognized only directly after its expected revision")
  default void anIdCountsOnlyBehindTheExpectedRevision() {
    String stream = fresh("order");
    ProposedEvent ping = event("Ping");
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, List.of(ping)));
    var next = new ExpectedRevision.Exactly(0);
    Append append = Append.to(stream, next, List.of(event("Other"), ping));
    AppendResult.Written second = written(log(), append);
    assertThat(second.repeated()).isFalse();
    assertThat(log().append(append)).isEqualTo(again(second));
    assertThat(violations(log(), Append.to(stream, next, List.of(ping))))
        .containsExactly(new AppendResult.Violation(0, stream, next, 2));
    assertThat(stream(log(), stream)).hasSize(3);
  }

  @Test
  @DisplayName("Event IDs are deduplicated per stream")
  default void anIdCountsWithinItsStream() {
    ProposedEvent event = event("Happened");
    written(log(), all(any(fresh("order"), event)));
    assertThat(written(log(), all(any(fresh("order"), event))).repeated()).isFalse();
  }

  @Test
  @DisplayName("A multi-stream append cannot mix retried and new events")
  default void severalStreamsAreRepeatedAsAWhole() {
    String one = fresh("order");
    String other = fresh("stock");
    StreamAppend toOne = any(one, event("Happened"), event("Happened"));
    StreamAppend toOther = any(other, event("Happened"));
    AppendResult.Written first = written(log(), all(toOne, toOther));
    assertThat(log().append(all(toOne, toOther))).isEqualTo(again(first));
    assertThat(violations(log(), all(toOne, any(other, event("Happened")))))
        .containsExactly(new AppendResult.Violation(0, one, ExpectedRevision.ANY, 1));
    assertThat(stream(log(), other)).hasSize(1);
  }

  @Test
  @DisplayName("An append may contain the same event ID twice")
  default void anIdMayComeTwiceInAnAppend() {
    String stream = fresh("order");
    ProposedEvent event = event("Happened");
    Append twice = all(any(stream, event, event));
    AppendResult.Written first = written(log(), twice);
    assertThat(stream(log(), stream)).hasSize(2);
    assertThat(log().append(twice)).isEqualTo(again(first));
  }

  @Test
  @DisplayName("A retried append does not check its condition again")
  default void aRepetitionIsAskedForNoCondition() {
    String tag = fresh("course");
    String stream = fresh("order");
    Append append = unless(tagged(tag), -1, any(stream, event("Happened", tag)));
    AppendResult.Written first = written(log(), append);
    assertThat(log().append(append)).isEqualTo(again(first));
  }
}
