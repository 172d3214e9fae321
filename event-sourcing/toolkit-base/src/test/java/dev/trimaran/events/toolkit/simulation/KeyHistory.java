package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A short account of one order for a failing seed: its events, steps and commands, by position. */
final class KeyHistory {

  private KeyHistory() {}

  static String of(SimulatedLog log, String order) {
    Map<Long, String> lines = new TreeMap<>();
    for (RecordedEvent event : log.written("order-" + order)) {
      lines.put(event.position(), "event " + Release.decode(event));
    }
    for (StoredStep step : StoredStep.of(log, order)) {
      List<String> commands = step.commands().stream().map(Billing.Note::name).toList();
      lines.put(step.position(), "step sends " + commands + " by " + log.writeAt(step.position()));
    }
    for (RecordedEvent event : CommandOracle.accepted(log, order)) {
      String name = CommandOracle.nameOf(event);
      lines.put(event.position(), "command " + name + " by " + log.writeAt(event.position()));
    }
    var text = new StringBuilder("\norder " + order + ", with the losses " + log.losses + ":");
    lines.forEach(
        (position, line) -> text.append("\n  ").append(position).append(' ').append(line));
    return text.toString();
  }
}
