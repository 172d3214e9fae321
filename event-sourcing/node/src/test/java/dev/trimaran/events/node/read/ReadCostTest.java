package dev.trimaran.events.node.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.subscription.AllSubscription;
import dev.trimaran.events.core.subscription.SubscriptionSink;
import dev.trimaran.events.node.model.KnownTargets;
import dev.trimaran.events.node.model.LinkReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Counts the work of reads and subscriptions, without a cache of recent commands. */
final class ReadCostTest {

  private static final int PAGE_BYTES = 1 << 20;

  private final ReaderFixture store = new ReaderFixture(1, 1024, 0, Hashes::stream);

  private void append(String stream, int events, int bytes) {
    store.append(
        stream,
        Stream.generate(() -> store.event("t", bytes)).limit(events).toArray(ProposedEvent[]::new));
  }

  private void tombstone(String stream) {
    store.apply(
        new EventCommand.Tombstone(store.now, stream, ExpectedRevision.ANY, new EventId(9, 9)));
  }

  private List<String> wokenBy(Runnable write) throws IOException, InterruptedException {
    long position = store.reader.nextPosition();
    write.run();
    store.publish();
    List<String> woken = new ArrayList<>();
    for (String stream :
        List.of("a-1", "$$a-1", "a-2", "$ce-a", "$ce-b", "$et-t", "$et-u", "$streams")) {
      if (store.reader.awaitChange(stream, position, Duration.ZERO)) {
        woken.add(stream);
      }
    }
    return woken;
  }

  @Test
  void aWriteWakesOnlyTheSubscribersOfTheStreamsThatItAffects() throws Exception {
    assertThat(wokenBy(() -> append("a-1", 1, 1)))
        .containsExactly("a-1", "$$a-1", "$ce-a", "$et-t", "$streams");
    assertThat(wokenBy(() -> append("a-1", 1, 1)))
        .containsExactly("a-1", "$$a-1", "$ce-a", "$et-t");
    assertThat(wokenBy(() -> store.metadata("a-1", "{}"))).containsExactly("a-1", "$$a-1");
    assertThat(wokenBy(() -> store.metadata("$ce-b", "{}"))).containsExactly("$ce-b");
    assertThat(wokenBy(() -> tombstone("a-1"))).containsExactly("a-1", "$$a-1", "$ce-a");
  }

  @Test
  void resolvesTheVisibleLinksOfACategoryWithoutReadingTheLogAgain() throws IOException {
    List.of("a-all", "a-count", "a-age", "a-truncated", "a-deleted", "a-tombstoned")
        .forEach(stream -> append(stream, 3, 10));
    store.publish();
    LinkReader.LinkPage page =
        store.reader.readLinks("$ce-a", 0, Direction.FORWARDS, 100, PAGE_BYTES);
    KnownTargets targets = KnownTargets.of("$ce-a", page);
    store.metadata("a-count", "{\"$maxCount\":1}");
    store.metadata("a-age", "{\"$maxAge\":1}");
    store.metadata("a-truncated", "{\"$tb\":1}");
    store.metadata("a-deleted", "{\"$tb\":" + Long.MAX_VALUE + "}");
    tombstone("a-tombstoned");
    store.now += 2_000;
    store.publish();

    assertThat(page.links()).hasSize(18);
    for (LinkReader.Link link : page.links()) {
      RecordedEvent target = link.target();
      boolean isVisible = store.reader.event(target.stream(), target.revision()) != null;
      store.log.reads = 0;
      assertThat(targets.find(link.record(), store.reader)).isSameAs(isVisible ? target : null);
      assertThat(store.log.reads).isZero();
    }
  }

  @Test
  void aBackwardPageOfLargeEventsReadsEachEventOnce() throws IOException {
    for (int i = 0; i < 64; i++) {
      append("large", 1, 100_000);
    }
    store.publish();

    var page =
        store.reader.readStream("large", Long.MAX_VALUE, Direction.BACKWARDS, 64, PAGE_BYTES);

    assertThat(page.events()).hasSize(10);
    assertThat(store.log.entriesRead).isEqualTo(11);
  }

  @Test
  void aReadOfASparseStreamSkipsTheBatchesBetweenItsEvents() throws IOException {
    for (int i = 0; i < 10; i++) {
      append("sparse", 1, 10);
      append("other", 100, 10);
    }
    store.publish();

    assertThat(store.reader.readStream("sparse", 0, Direction.FORWARDS, 10, PAGE_BYTES).events())
        .hasSize(10);
    assertThat(store.log.entriesRead).isEqualTo(10);
  }

  private List<String> messages(EventFilter filter, int interval, boolean selects)
      throws IOException {
    List<String> messages = new ArrayList<>();
    var sink =
        new SubscriptionSink() {
          @Override
          public void event(RecordedEvent event) {
            messages.add("event " + event.position());
          }

          @Override
          public void checkpoint(long position) {
            messages.add("checkpoint " + position);
          }

          @Override
          public void caughtUp(long last) {
            messages.add("caught up " + last);
          }

          @Override
          public void fellBehind(long last) {
            messages.add("fell behind " + last);
          }
        };
    var subscription = new AllSubscription(-1, filter, interval);
    while (subscription.next() < store.events.size()) {
      EventSelector selector = selects ? subscription.selector() : EventSelector.ALL;
      var page = store.reader.readAll(subscription.next(), Direction.FORWARDS, 17, 100, selector);
      subscription.page(page.events(), page.next(), store.events.size(), sink);
    }
    return messages;
  }

  @Test
  void skippingRejectedEventsChangesNeitherEventsNorCheckpoints() throws IOException {
    for (int i = 0; i < 120; i++) {
      store.append("s-" + i % 5, store.event("t" + i % 7, i % 13));
      if (i % 11 < 3) {
        store.scavenge(i);
      }
    }
    tombstone("s-1");
    store.publish();

    for (EventFilter filter :
        List.of(
            new EventFilter.Prefix(EventFilter.Subject.STREAM, List.of("s-1")),
            new EventFilter.Prefix(EventFilter.Subject.TYPE, List.of("t2", "$")),
            new EventFilter.Matching(EventFilter.Subject.TYPE, "t3"::equals))) {
      for (int interval = 1; interval < 20; interval += 3) {
        assertThat(messages(filter, interval, true)).isEqualTo(messages(filter, interval, false));
      }
      var all = store.reader.readAll(200, Direction.BACKWARDS, 200, PAGE_BYTES);
      var selected =
          store.reader.readAll(200, Direction.BACKWARDS, 200, PAGE_BYTES, filter.selector());
      assertThat(selected.events().stream().map(RecordedEvent::position))
          .isNotEmpty()
          .isEqualTo(
              all.events().stream().filter(filter::matches).map(RecordedEvent::position).toList());
    }
  }

  @Test
  void anExpressionIsEvaluatedOnceForEachNameInAPage() {
    List.of("a", "b", "a", "b").forEach(stream -> append(stream, 2, 1));
    List<String> tested = new ArrayList<>();
    var filter =
        new EventFilter.Matching(
            EventFilter.Subject.STREAM,
            name -> {
              tested.add(name);
              return name.equals("b");
            });

    assertThat(
            store.events.stream().filter(filter.forOnePage()::matches).map(RecordedEvent::position))
        .containsExactly(2L, 3L, 6L, 7L);
    assertThat(tested).containsExactly("a", "b");
  }
}
