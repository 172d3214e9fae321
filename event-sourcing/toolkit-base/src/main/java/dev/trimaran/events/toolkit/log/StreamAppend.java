package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.Checks;
import java.util.List;

/**
 * The part of an append that writes to one stream.
 *
 * @param events the events, in order; if the list is empty, the write only checks the expected
 *     revision
 */
public record StreamAppend(String stream, ExpectedRevision expected, List<ProposedEvent> events) {

  public StreamAppend {
    Checks.argument(!stream.isEmpty(), "the stream name must not be empty");
    events = List.copyOf(events);
  }
}
