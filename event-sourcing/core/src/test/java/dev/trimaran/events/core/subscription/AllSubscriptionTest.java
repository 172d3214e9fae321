package dev.trimaran.events.core.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class AllSubscriptionTest {

  private static final EventFilter SPARSE =
      new EventFilter.Prefix(EventFilter.Subject.TYPE, List.of("wanted"));

  private final List<String> received = new ArrayList<>();
  private final List<RecordedEvent> log = new ArrayList<>();

  private final SubscriptionSink sink =
      new SubscriptionSink() {
        @Override
        public void event(RecordedEvent event) {
          received.add("event " + event.position());
        }

        @Override
        public void checkpoint(long position) {
          received.add("checkpoint " + position);
        }

        @Override
        public void caughtUp(long last) {
          received.add("live " + last);
        }

        @Override
        public void fellBehind(long last) {
          received.add("behind " + last);
        }
      };

  private void append(int count, String type) {
    for (int i = 0; i < count; i++) {
      var event =
          new ProposedEvent(
              new EventId(1, log.size()),
              type,
              ContentType.BINARY,
              new byte[0],
              new byte[0],
              List.of());
      log.add(new RecordedEvent(log.size(), "s", log.size(), 0, event));
    }
  }

  private void read(AllSubscription subscription, int max) {
    int from = (int) subscription.next();
    int end = Math.min(log.size(), from + max);
    subscription.page(log.subList(from, end), end, log.size(), sink);
  }

  @Test
  void catchesUpImmediatelyOnAnEmptyLog() {
    var subscription = new AllSubscription(-1, EventFilter.ALL, 32);
    read(subscription, 10);
    append(2, "wanted");
    read(subscription, 10);
    assertThat(received).containsExactly("live -1", "event 0", "event 1");
  }

  /** A sparse filter still advances, and its checkpoint never skips a match. */
  @Test
  void aSparseFilterReportsProgressWithCheckpoints() {
    append(70, "other");
    append(1, "wanted");
    append(9, "other");
    var subscription = new AllSubscription(-1, SPARSE, 32);
    read(subscription, 50);
    read(subscription, 50);
    assertThat(received)
        .containsExactly("checkpoint 31", "checkpoint 63", "event 70", "checkpoint 79", "live 79");
  }

  /** During catch-up, a checkpoint must not jump to the end of the log. */
  @Test
  void aCheckpointDuringCatchUpReportsTheReadPosition() {
    append(200, "other");
    var subscription = new AllSubscription(99, SPARSE, 10);
    read(subscription, 10);
    assertThat(received).containsExactly("checkpoint 109");
  }

  /** A clock jump must not reorder events. */
  @Test
  void ordersEventsByPositionRegardlessOfTimestamps() {
    append(3, "wanted");
    RecordedEvent late = log.get(0);
    log.set(0, new RecordedEvent(0, "s", 0, Long.MAX_VALUE, late.event()));
    var subscription = new AllSubscription(-1, EventFilter.ALL, 32);
    read(subscription, 10);
    assertThat(received).containsExactly("event 0", "event 1", "event 2", "live 2");
  }

  @Test
  void aLaggingSubscriptionReturnsToCatchUpMode() {
    var subscription = new AllSubscription(-1, EventFilter.ALL, 32);
    read(subscription, 10);
    append(AllSubscription.MAX_LIVE_LAG + 1, "other");
    read(subscription, 1);
    assertThat(received).containsExactly("live -1", "behind -1", "event 0");
    read(subscription, Integer.MAX_VALUE / 2);
    assertThat(received.getLast()).isEqualTo("live " + AllSubscription.MAX_LIVE_LAG);
  }

  static LongStream seeds() {
    return Seeds.range(8);
  }

  /** The switch to live events must not lose or duplicate events, with any page size. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void deliversEachEventOnceWhileCatchingUpUnderLoad(long seed) {
    var random = new SplittableRandom(seed);
    append(random.nextInt(300), "other");
    long after = random.nextInt(-1, log.size() + 1) - 1L;
    var subscription = new AllSubscription(Math.max(-1, after), SPARSE, 1 + random.nextInt(40));
    long from = subscription.next();
    for (int step = 0; step < 300; step++) {
      append(random.nextInt(4), random.nextInt(3) == 0 ? "wanted" : "other");
      if (random.nextInt(3) > 0 && subscription.next() <= log.size()) {
        read(subscription, 1 + random.nextInt(10));
      }
    }
    while (subscription.next() < log.size()) {
      read(subscription, 7);
    }
    List<String> wanted = new ArrayList<>();
    for (int i = (int) from; i < log.size(); i++) {
      if (log.get(i).type().equals("wanted")) {
        wanted.add("event " + i);
      }
    }
    assertThat(received.stream().filter(line -> line.startsWith("event")).toList())
        .as("seed %d", seed)
        .isEqualTo(wanted);
    checkpointsPassNoMatch(seed);
  }

  private void checkpointsPassNoMatch(long seed) {
    for (int i = 0; i < received.size(); i++) {
      if (received.get(i).startsWith("checkpoint")) {
        long position = Long.parseLong(received.get(i).substring(11));
        for (String later : received.subList(i + 1, received.size())) {
          if (later.startsWith("event")) {
            assertThat(Long.parseLong(later.substring(6)))
                .as("seed %d", seed)
                .isGreaterThan(position);
          }
        }
      }
    }
  }
}
