package dev.trimaran.events.toolkit.decider;

import java.util.List;

/**
 * The result of handling a command.
 *
 * @param events the events that the command produced
 * @param state the state after those events
 * @param position the log position of the last event included in the state, or -1 if there is none.
 *     Wait for a projection to reach this position before querying its read model for the result of
 *     the command
 */
public record Decision<S, E>(List<E> events, S state, long position) {

  public Decision {
    events = List.copyOf(events);
  }
}
