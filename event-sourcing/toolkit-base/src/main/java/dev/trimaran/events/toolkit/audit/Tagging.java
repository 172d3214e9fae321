package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Applies the application's current tagging to stored events. */
record Tagging(EventSerializer events, List<String> types) {
  private static final System.Logger LOG = System.getLogger(TagAudit.LOGGER);

  /** Identifies everything that the application declares about its tagging. */
  UUID key() {
    var text = new StringBuilder().append(events.tagVersion());
    Map<String, String> conversions = events.conversions();
    for (String type : new TreeSet<>(types)) {
      text.append('\n').append(type);
      text.append('\n').append(events.version(type));
      text.append('\n').append(conversions.getOrDefault(type, ""));
      text.append('\n').append(conversions.getOrDefault("$erased:" + type, ""));
    }
    return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a request for the events of all tagged types. */
  Read read(int maxEvents) {
    return read(types, maxEvents);
  }

  static Read read(List<String> types, int maxEvents) {
    return Reads.ofTypes(types).upToDate().atMost(maxEvents);
  }

  /** Examines the oldest events of each tagged type. */
  List<LateTag> lateTagsOfOldest(EventLog log, int eventsPerType) {
    return types.stream()
        .map(type -> Reads.nonEmpty(log, read(List.of(type), eventsPerType)))
        .flatMap(page -> lateTags(page.events()).stream())
        .toList();
  }

  List<LateTag> lateTags(List<RecordedEvent> stored) {
    List<LateTag> late = new ArrayList<>();
    for (RecordedEvent event : stored) {
      String type = event.type();
      for (String tag : retag(event).event().tags()) {
        if (!event.event().tags().contains(tag)) {
          late.add(
              new LateTag(
                  event.position(),
                  type,
                  LateTag.kind(type, tag),
                  LateTag.hash(type, tag),
                  Shredded.is(event)));
        }
      }
    }
    return late;
  }

  /** Returns an event with its stored tags, and the tags that it would get today. */
  RecordedEvent retag(RecordedEvent event) {
    ProposedEvent stored = event.event();
    Set<String> tags = new LinkedHashSet<>(stored.tags());
    try {
      events
          .read(event)
          .forEach(
              value -> tags.addAll(events.write(stored.id(), value, EventContext.NONE).tags()));
    } catch (RuntimeException e) {
      // The event may belong to another application, or lack the field from which a tag is made.
      LOG.log(
          Level.DEBUG, "cannot compute the tags of the event at position " + event.position(), e);
    }
    return new RecordedEvent(
        event.position(),
        event.stream(),
        event.revision(),
        event.created(),
        new ProposedEvent(
            stored.id(),
            stored.type(),
            stored.contentType(),
            stored.data(),
            stored.metadata(),
            List.copyOf(tags)));
  }
}
