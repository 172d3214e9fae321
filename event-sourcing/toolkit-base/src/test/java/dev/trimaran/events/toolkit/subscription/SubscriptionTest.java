package dev.trimaran.events.toolkit.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A subscription delivers each event once and in order, despite appends and outages. */
class SubscriptionTest {

  private static final Duration LONG = Await.TIMEOUT;
  private static final EventQuery BLUE =
      new EventQuery(List.of(new EventQuery.Item(List.of("Blue"), List.of())));

  private final MemoryEventLog log = new MemoryEventLog();

  private void append(String type) {
    var event =
        new ProposedEvent(
            UUID.randomUUID(), type, ContentType.JSON, new byte[0], new byte[0], List.of());
    log.append(Append.to("colours", ExpectedRevision.ANY, List.of(event)));
  }

  @Test
  void switchesFromCatchUpToLiveEventsWithoutGapsOrDuplicates() throws Exception {
    int half = 2000;
    for (int i = 0; i < half; i++) {
      append("Blue");
    }
    Thread writer =
        Thread.startVirtualThread(() -> {
          for (int i = 0; i < half; i++) {
            append("Blue");
          }
        });
    var subscription = new Subscription(log, Read.matching(BLUE).atMost(7), Backoff.NONE);

    List<Long> seen = new ArrayList<>();
    while (seen.size() < 2 * half) {
      subscription.next(LONG).events().stream().map(RecordedEvent::position).forEach(seen::add);
    }

    writer.join();
    assertThat(seen).isEqualTo(LongStream.range(0, 2 * half).boxed().toList());
  }

  @Test
  void theCheckpointAdvancesPastNonMatchingEvents() throws Exception {
    append("Red");
    append("Red");
    var subscription = new Subscription(log, BLUE, 0);

    Page page = subscription.next(LONG);

    assertThat(page.events()).isEmpty();
    assertThat(page.next()).isEqualTo(2);
    assertThat(subscription.position()).isEqualTo(2);
    assertThat(subscription.next(Duration.ZERO).next()).isEqualTo(2);
  }

  @Test
  void aLaggingNodeDoesNotMoveTheCheckpointBack() throws Exception {
    append("Blue");
    var subscription = new Subscription(log, BLUE, 5);

    assertThat(subscription.next(Duration.ZERO).next()).isEqualTo(5);
  }

  @Test
  void retriesWhileTheStoreIsUnavailable() throws Exception {
    append("Blue");
    var backoff = new Backoff(Duration.ofNanos(1), Duration.ofNanos(1), 4);
    var subscription = new Subscription(new Flaky(log, 3), Read.matching(BLUE), backoff);

    assertThat(subscription.next(LONG).events()).hasSize(1);
  }

  @Test
  void throwsAfterTheLastAttemptAndCanResumeLater() throws Exception {
    append("Blue");
    var backoff = new Backoff(Duration.ofNanos(1), Duration.ofNanos(1), 3);
    var subscription = new Subscription(new Flaky(log, 3), Read.matching(BLUE), backoff);

    assertThatThrownBy(() -> subscription.next(LONG)).isInstanceOf(EventLogException.class);
    assertThat(subscription.next(LONG).events()).hasSize(1);
  }

  @Test
  void rejectsASubscriptionToAStreamRead() {
    assertThatThrownBy(() -> new Subscription(log, Read.stream("colours"), Backoff.NONE))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("must read a query forwards");
  }

  /** A log whose first reads fail as unavailable. */
  private static final class Flaky extends ForwardingEventLog {

    private final AtomicInteger failures;

    Flaky(EventLog log, int failures) {
      super(log);
      this.failures = new AtomicInteger(failures);
    }

    @Override
    public Page read(Read read) {
      if (failures.getAndDecrement() > 0) {
        throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "no leader");
      }
      return super.read(read);
    }
  }
}
