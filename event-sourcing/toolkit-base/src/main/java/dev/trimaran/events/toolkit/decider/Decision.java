package dev.trimaran.events.toolkit.decider;

import java.util.List;

/**
 * The result of handling a command.
 *
 * @param events the events that the command produced
 * @param state the state after those events
 * @param position the log position of the last event included in the state, or -1 if there is none;
 *     a projection that has processed this position reflects the decision
 */
public record Decision<S, E>(List<E> events, S state, long position) {

  public Decision {
    events = List.copyOf(events);
  }
}
