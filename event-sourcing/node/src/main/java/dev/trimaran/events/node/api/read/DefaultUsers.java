package dev.trimaran.events.node.api.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import java.util.List;

/**
 * The events that a read of {@code $users} returns until the first user is created. KurrentDB
 * writes its default users to that stream, and the test fixtures of its clients wait until the
 * stream has an event. Writing these events would shift the positions of all other events, so they
 * are not in the log, and their position precedes the first event.
 */
final class DefaultUsers {
  private static final List<RecordedEvent> EVENTS = List.of(event(0, "admin"), event(1, "ops"));
  private static final StreamState STATE =
      new StreamState(StreamState.Kind.LIVE, EVENTS.size() - 1);

  private DefaultUsers() {}

  /** Returns all events from a revision onward, as the last page of a read. */
  static StreamPage read(long from, Direction direction) {
    return switch (direction) {
      case FORWARDS -> page(EVENTS.stream().skip(from).toList(), EVENTS.size());
      case BACKWARDS ->
          page(EVENTS.reversed().stream().filter(event -> event.revision() <= from).toList(), -1);
    };
  }

  private static StreamPage page(List<RecordedEvent> events, long next) {
    return new StreamPage(STATE, events, next, 0, true);
  }

  private static RecordedEvent event(long revision, String login) {
    var event =
        new ProposedEvent(
            new EventId(0, revision + 1),
            "$User",
            ContentType.BINARY,
            login.getBytes(UTF_8),
            new byte[0],
            List.of());
    return new RecordedEvent(-1, StreamNames.USERS, revision, 0, event);
  }
}
