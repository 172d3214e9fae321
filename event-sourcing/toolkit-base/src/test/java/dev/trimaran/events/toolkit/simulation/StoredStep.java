package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A step with commands, as it was written. FORMATS.md describes the fields. */
record StoredStep(long position, boolean hasSubject, List<Billing.Note> commands) {

  static List<StoredStep> of(SimulatedLog log, String order) {
    List<StoredStep> steps = new ArrayList<>();
    for (RecordedEvent event : log.written("process:shop-" + order)) {
      List<Billing.Note> commands = new ArrayList<>();
      for (JsonNode entry : log.json(event).path("entries")) {
        JsonNode data = entry.path("command").path("data");
        if (data.has("name")) {
          commands.add(
              new Billing.Note(
                  order,
                  data.get("name").asString(),
                  data.get("sent").asInt(),
                  data.get("email").asString()));
        }
      }
      if (!commands.isEmpty()) {
        steps.add(
            new StoredStep(
                event.position(),
                SimulatedLog.text(event).contains(Erasures.email(order)),
                commands));
      }
    }
    return steps;
  }

  String name() {
    return commands.getFirst().name();
  }

  boolean isForRejection() {
    return name().endsWith(Billing.REFUSED);
  }

  boolean rejects(Billing.Note note) {
    return name().equals(note.name() + Billing.REFUSED);
  }
}
