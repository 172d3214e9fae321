package dev.trimaran.events.toolkit;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.context.MetadataSource;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A serializer that adjusts the context and the metadata of each event that it writes. */
record ContextualEvents(
    EventSerializer events, UnaryOperator<EventContext> adjust, MetadataSource source)
    implements EventSerializer {

  @Override
  public ProposedEvent write(UUID id, Object event, EventContext context) {
    ProposedEvent written = events.write(id, event, adjust.apply(context));
    // A worker may run on the thread of an unrelated request, whose metadata must not reach its
    // events.
    return EventContext.current().causationId().isPresent()
        ? written
        : source.metadata().addTo(written);
  }

  @Override
  public List<Object> read(RecordedEvent event) {
    return events.read(event);
  }

  @Override
  public boolean knows(String type) {
    return events.knows(type);
  }

  @Override
  public boolean skipsErased(String type) {
    return events.skipsErased(type);
  }

  @Override
  public int version(String type) {
    return events.version(type);
  }

  @Override
  public Map<String, String> conversions() {
    return events.conversions();
  }

  @Override
  public ValueMapper valueMapper() {
    return events.valueMapper();
  }

  @Override
  public EventContext contextOf(RecordedEvent event) {
    return events.contextOf(event);
  }

  @Override
  public List<String> typesOf(Class<?> type) {
    return events.typesOf(type);
  }

  @Override
  public List<String> subjectTypes() {
    return events.subjectTypes();
  }
}
