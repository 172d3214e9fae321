package dev.trimaran.events.core.model;

import java.util.List;

/**
 * The part of an append that goes to one stream.
 *
 * @param events the events to append, in order. If the list is empty, nothing is written and only
 *     the expected revision is checked
 */
public record StreamAppend(String stream, ExpectedRevision expected, List<ProposedEvent> events) {

  public StreamAppend {
    events = List.copyOf(events);
  }
}
