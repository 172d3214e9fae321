package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.subscription.AllSubscription;
import dev.trimaran.events.core.subscription.SubscriptionSink;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventReader.AllPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Subscribes to {@code $all} on varying nodes, and resumes each time from the last position that it
 * received.
 */
final class Follower implements SubscriptionSink {

  /** A checkpoint, and the number of events received before it. */
  private record Mark(long position, int received) {}

  private final EventFilter filter;
  private final Set<PlantedBug> bugs;
  private final List<RecordedEvent> received = new ArrayList<>();
  private final List<Mark> marks = new ArrayList<>();
  private AllSubscription subscription;
  private long seen = -1;
  private int caughtUp;

  Follower(EventFilter filter, Set<PlantedBug> bugs) {
    this.filter = filter;
    this.bugs = bugs;
    this.subscription = new AllSubscription(-1, filter, 10, bugs);
  }

  /** Simulates a lost connection. */
  void reconnect() {
    subscription = new AllSubscription(seen, filter, 10, bugs);
  }

  /** Continues from the current position. A lagging node returns nothing new. */
  void read(EventNode node, int pages) {
    EventReader reader = node.reader();
    for (int i = 0; i < pages && reader.nextPosition() > subscription.next(); i++) {
      AllPage page = page(reader, subscription.next());
      subscription.page(page.events(), page.next(), reader.nextPosition(), this);
    }
  }

  private static AllPage page(EventReader reader, long from) {
    try {
      return reader.readAll(from, Direction.FORWARDS, 7, 1000);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** All events of a node, read without a subscription. */
  static List<RecordedEvent> all(EventNode node) {
    List<RecordedEvent> events = new ArrayList<>();
    for (long next = 0; next < node.reader().nextPosition(); ) {
      AllPage page = page(node.reader(), next);
      events.addAll(page.events());
      next = page.next();
    }
    return events;
  }

  @Override
  public void event(RecordedEvent event) {
    received.add(event);
    seen = event.position();
  }

  @Override
  public void checkpoint(long position) {
    marks.add(new Mark(position, received.size()));
    seen = Math.max(seen, position);
  }

  @Override
  public void caughtUp(long last) {
    caughtUp++;
  }

  @Override
  public void fellBehind(long last) {}

  /**
   * Checks that all matching, unscavenged events arrived once and in order, and that no checkpoint
   * skipped an event.
   */
  void check(WholeLog log) {
    List<Long> asked =
        log.events().stream().filter(filter::matches).map(RecordedEvent::position).toList();
    List<Long> got = received.stream().map(RecordedEvent::position).toList();
    long last = subscription.next();
    assertThat(
            asked.stream()
                .filter(position -> position < last)
                .filter(position -> !log.gone().contains(position) || got.contains(position))
                .toList())
        .as("a subscriber receives all events in order")
        .isEqualTo(got);
    for (Mark mark : marks) {
      assertThat(got.stream().filter(position -> position <= mark.position()).count())
          .as("told before the checkpoint at " + mark.position())
          .isEqualTo(mark.received());
    }
    assertThat(caughtUp).isPositive();
  }
}
