package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import java.util.List;
import java.util.Optional;

/**
 * A projection's position, and the streams that lag behind it.
 *
 * @param position the first position that has not been passed, or -1 if it is unknown
 * @param quarantined read after the position, so that it has each failure before the position
 */
record Reached(long position, List<Quarantined> quarantined) {
  static final Reached UNKNOWN = new Reached(-1, List.of());

  boolean reflects(String stream, long event) {
    return position > event
        && quarantined.stream()
            .noneMatch(entry -> entry.stream().equals(stream) && entry.position() <= event);
  }

  /** Returns the entry for which the event at a position waits. Usually, this needs no read. */
  Optional<Quarantined> obstacle(long event, EventLog log) {
    if (quarantined.stream().allMatch(entry -> entry.position() > event)) {
      return Optional.empty();
    }
    return log
        .read(Read.matching(EventQuery.ALL).from(event).atMost(1).upToDate())
        .events()
        .stream()
        .filter(found -> found.position() == event)
        .flatMap(
            found -> quarantined.stream().filter(entry -> entry.stream().equals(found.stream())))
        .filter(entry -> entry.position() <= event)
        .findFirst();
  }
}
