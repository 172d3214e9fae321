package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.Checks;
import java.util.List;

/**
 * Events for one stream.
 *
 * @param events in order; without events the write only checks its expectation
 */
public record StreamAppend(String stream, ExpectedRevision expected, List<ProposedEvent> events) {

  public StreamAppend {
    Checks.argument(!stream.isEmpty(), "the stream name must not be empty");
    events = List.copyOf(events);
  }
}
