package dev.trimaran.events.toolkit.decider;

import java.util.List;

/**
 * A {@link Decision} on one stream, with the stream's revision.
 *
 * @param revision the revision of the last event included in the state, or -1 if there is none
 */
public record StreamDecision<S, E>(List<E> events, S state, long position, long revision) {

  public StreamDecision {
    events = List.copyOf(events);
  }
}
