package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.subscription.StreamSubscription;
import dev.trimaran.events.core.subscription.SubscriptionSink;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Subscribes to a stream that is concurrently truncated, deleted and recreated. Each read must
 * return exactly the visible events after the last event received.
 */
final class StreamFollower implements SubscriptionSink {

  private final String stream;
  private final StreamSubscription subscription;
  private final List<Long> received = new ArrayList<>();

  StreamFollower(String stream, Set<PlantedBug> bugs) {
    this.stream = stream;
    this.subscription = new StreamSubscription(-1, bugs);
  }

  /** Reads to the end of the stream on the given node. */
  void read(EventNode node) {
    List<Long> shown = page(node, 10_000).events().stream().map(RecordedEvent::revision).toList();
    received.clear();
    long from;
    StreamPage page;
    do {
      from = subscription.next();
      page = page(node, 7);
      if (page.state().kind() == StreamState.Kind.LIVE) {
        long last = page.state().revision();
        subscription.page(page.events(), page.next(), page.end(), last, this);
      }
    } while (!page.end() && subscription.next() > from);
    assertThat(received)
        .as("a subscriber receives all visible events of " + stream)
        .isEqualTo(shown);
  }

  private StreamPage page(EventNode node, int max) {
    try {
      return node.reader()
          .readStream(stream, subscription.next(), Direction.FORWARDS, max, 10_000_000);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void event(RecordedEvent event) {
    received.add(event.revision());
  }

  @Override
  public void checkpoint(long position) {}

  @Override
  public void caughtUp(long last) {}

  @Override
  public void fellBehind(long last) {}
}
