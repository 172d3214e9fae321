package dev.trimaran.chaos.process.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.events.Ledger.EventLocation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class EventCheckerTest {

  private final Ledger ledger = new Ledger();
  private final Map<String, EventLocation> places = new LinkedHashMap<>();

  /** Records two acknowledged appends: the first with two events, and the second with one. */
  private void write() {
    ledger.recordAttempt(List.of("a", "b"));
    ledger.acknowledged(List.of("a", "b"), new EventLocation("load-1", 1, 2));
    ledger.recordAttempt(List.of("c"));
    ledger.acknowledged(List.of("c"), new EventLocation("load-2", 0, 3));
    places.put("a", new EventLocation("load-1", 0, 1));
    places.put("b", new EventLocation("load-1", 1, 2));
    places.put("c", new EventLocation("load-2", 0, 3));
  }

  private List<String> judged(Map<String, EventLocation> other) {
    return EventChecker.checkNodes(
        List.of(
            new ReplicaEvents("n1", places, List.of()), new ReplicaEvents("n2", other, List.of())),
        ledger);
  }

  @Test
  void acceptsNodesThatHoldAllAcknowledgedEvents() {
    write();
    assertThat(judged(new LinkedHashMap<>(places))).isEmpty();
  }

  @Test
  void detectsLostMovedAndUnexpectedEvents() {
    write();
    Map<String, EventLocation> other = new LinkedHashMap<>(places);
    other.remove("b");
    other.put("c", new EventLocation("load-2", 0, 2));
    other.put("x", new EventLocation("load-2", 1, 3));
    assertThat(judged(other))
        .containsExactly(
            "n2 holds different events than n1",
            "n2 has lost or moved 2 acknowledged events",
            "n2 holds 1 events that no client wrote");
  }

  @Test
  void aSubscriberMustReceiveEveryEventOnceAndInOrder() {
    write();
    ReadScope all = new ReadScope("$all", ReadScope.Kind.ALL, "");
    ReadScope one = new ReadScope("a stream", ReadScope.Kind.STREAM, "load-1");
    assertThat(EventChecker.checkSubscriber(all, List.of("a", "b", "c"), places)).isEmpty();
    assertThat(EventChecker.checkSubscriber(one, List.of("a", "b"), places)).isEmpty();
    assertThat(EventChecker.checkSubscriber(one, List.of("a"), places)).hasSize(1);
    assertThat(EventChecker.checkSubscriber(all, List.of("a", "b", "b", "c"), places))
        .containsExactly("a subscriber of $all received 4 events of 3; the first 2 are correct");
    assertThat(EventChecker.checkSubscriber(all, List.of("a", "c", "b"), places)).hasSize(1);
  }

  @Test
  void aConsumerGroupMustReceiveEveryEvent() {
    write();
    ConsumerReplies answers = new ConsumerReplies(new SplittableRandom(1));
    answers.acknowledgeAll();
    answers.replyTo("a");
    answers.replyTo("b");
    assertThat(EventChecker.checkGroup(answers, ledger))
        .containsExactly("the group's consumers never received 1 events");
    answers.replyTo("c");
    assertThat(EventChecker.checkGroup(answers, ledger)).isEmpty();
  }
}
