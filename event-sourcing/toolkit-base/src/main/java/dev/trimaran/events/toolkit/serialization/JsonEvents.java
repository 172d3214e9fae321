package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Events as JSON, by their records' components. An event's type in the log is the simple name of
 * its record. Fields that a record does not have are ignored. A component with a sealed type has a
 * field {@code kind} with the name of its record.
 *
 * <pre>{@code
 * JsonEvents.of(BankEvent.class)
 *     .tagged(Opened.class, opened -> List.of("owner:" + opened.owner()))
 *     .changed("Opened", 1, data -> data.put("currency", "EUR"))     // version 1 had no currency
 *     .renamed("AccountClosed", "Closed")
 * }</pre>
 *
 * <p>Old events stay in the log as they were written, and are converted to their present form when
 * they are read.
 */
public final class JsonEvents implements EventSerializer {

  private final JsonMapper mapper;
  private final EventTypes types;
  private final Map<Class<?>, Function<Object, List<String>>> tags;
  private final Upcasters upcasters;
  private final boolean strict;

  /** The fields of classes, for events that may belong to another application. */
  private final Map<Class<?>, Fields> fields = new ConcurrentHashMap<>();

  private JsonEvents(
      JsonMapper mapper,
      EventTypes types,
      Map<Class<?>, Function<Object, List<String>>> tags,
      Upcasters upcasters,
      boolean strict) {
    this.mapper = mapper;
    this.types = types;
    this.tags = tags;
    this.upcasters = upcasters;
    this.strict = strict;
  }

  /**
   * Creates a serializer for records, or for the records of sealed interfaces.
   *
   * @throws SerializationException when two events would have the same name, or an interface is not
   *     sealed
   */
  public static JsonEvents of(Class<?>... events) {
    return new JsonEvents(
        PlainJson.MAPPER, EventTypes.of(List.of(events)), Map.of(), Upcasters.NONE, true);
  }

  // ---- how events are written

  /** Sets the tags of a class of events, by which queries find them. */
  public <E> JsonEvents tagged(Class<E> event, Function<E, List<String>> by) {
    var more = new HashMap<>(tags);
    for (String name : types.namesOf(event)) {
      more.put(types.classOf(name), value -> by.apply(event.cast(value)));
    }
    return new JsonEvents(mapper, types, more, upcasters, strict);
  }

  /** Sets the type of a class of events in the log. The default is the class's simple name. */
  public JsonEvents named(Class<?> event, String type) {
    return new JsonEvents(mapper, types.renamed(event, type), tags, upcasters, strict);
  }

  /** Uses the application's own mapper; rebuild {@link #mapper} to keep its abilities. */
  public JsonEvents with(JsonMapper own) {
    return new JsonEvents(own, types, tags, upcasters, strict);
  }

  /** The mapper that converts records to JSON and back. */
  public JsonMapper mapper() {
    return mapper;
  }

  // ---- changes of events

  /**
   * Declares a new version of a type. Events up to version {@code from} are converted when they are
   * read, and new ones are written with the next version.
   *
   * @param from the last version with the old form, from 1; declare the steps in order
   * @param how changes the data of such an event to that of the next version
   */
  public JsonEvents changed(String type, int from, Consumer<ObjectNode> how) {
    String name = upcasters.nameToday(type);
    return since(
        upcasters.step(
            name,
            from,
            List.of(name),
            old -> {
              how.accept(old.data());
              return List.of(new VersionedEvent(name, from + 1, old.data()));
            }));
  }

  /**
   * Declares that events of a type are split into several events, or removed in some cases.
   *
   * @param into the types of the results, so that queries for them find the old events
   * @param how converts such an event to its successors, which may have further steps
   */
  public JsonEvents split(
      String type,
      int from,
      List<String> into,
      Function<VersionedEvent, List<VersionedEvent>> how) {
    return since(upcasters.step(type, from, List.copyOf(into), how));
  }

  /** Declares that a type was renamed. Its versions continue. */
  public JsonEvents renamed(String old, String now) {
    return since(upcasters.renamed(old, now));
  }

  /** Declares that types were removed. Their events are skipped. */
  public JsonEvents removed(String... old) {
    Upcasters since = upcasters;
    for (String type : old) {
      since = since.removed(type);
    }
    return since(since);
  }

  /**
   * Sets what events of a class become once their subject was forgotten. The default is to skip
   * them.
   *
   * @param as converts such an event, whose data is empty, to its replacement
   */
  public <E> JsonEvents forgotten(Class<E> event, Function<RecordedEvent, ? extends E> as) {
    Upcasters since = upcasters;
    for (String name : types.namesOf(event)) {
      since = since.forgotten(Objects.requireNonNull(types.classOf(name)), as);
    }
    return since(since);
  }

  /**
   * Skips events of unknown types. By default they are an error, because a decision that ignores an
   * event may be wrong.
   */
  public JsonEvents ignoringUnknown() {
    return new JsonEvents(mapper, types, tags, upcasters, false);
  }

  private JsonEvents since(Upcasters since) {
    return new JsonEvents(mapper, types, tags, since, strict);
  }

  /** The present version of a type, from 1. */
  public int version(String type) {
    return upcasters.version(type);
  }

  // ---- writing and reading

  @Override
  public ProposedEvent write(UUID id, Object event, EventContext context) {
    String type = types.nameOf(event.getClass());
    try {
      byte[] data = mapper.writeValueAsBytes(event);
      if (!types.areExact(event.getClass())) {
        checkRoundTrip(event, data);
      }
      return new ProposedEvent(
          id,
          type,
          ContentType.JSON,
          data,
          EventMetadata.write(mapper, id, context, upcasters.version(type), event.getClass()),
          tags.getOrDefault(event.getClass(), _ -> List.of()).apply(event));
    } catch (JacksonException e) {
      throw new SerializationException(
          event.getClass().getName() + " cannot be written as JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** Refuses an event that would be read as something else than it is. */
  private void checkRoundTrip(Object event, byte[] data) {
    String difference;
    try {
      difference =
          RoundTripDifference.between(mapper, event, mapper.readValue(data, event.getClass()));
    } catch (JacksonException e) {
      throw new SerializationException(
          "%s can be written as JSON but not read back: %s"
              .formatted(event.getClass().getName(), e.getOriginalMessage()),
          e);
    }
    if (difference != null) {
      throw new SerializationException(
          "%s: give that component a more specific type, such as a record or a sealed interface"
              .formatted(difference));
    }
  }

  @Override
  public List<Object> read(RecordedEvent event) {
    String type = upcasters.nameToday(event.type());
    if (upcasters.isRemoved(type)) {
      return List.of();
    }
    if (Shredded.is(event)) {
      return upcasters.remains(event, types.classOf(type));
    }
    byte[] data = event.event().data();
    int version = EventMetadata.version(mapper, event.event().metadata());
    try {
      if (version >= upcasters.version(type)) {
        Class<?> known = known(where(event), type, version);
        if (known == null) {
          return List.of();
        }
        checkOwnEvent(event, known, null);
        return List.of(mapper.readValue(data, known));
      }
      if (ExactTree.of(mapper, data) instanceof ObjectNode fields) {
        return today(event, new VersionedEvent(type, version, fields));
      }
      throw new SerializationException(where(event) + " is not a JSON object");
    } catch (JacksonException e) {
      throw new SerializationException(
          "%s cannot be read as %s: %s".formatted(where(event), type, e.getOriginalMessage()), e);
    }
  }

  /**
   * @param recorded the event that the value comes from; null for a value that is kept elsewhere
   */
  private List<Object> today(@Nullable RecordedEvent recorded, VersionedEvent event) {
    List<Object> today = new ArrayList<>();
    for (VersionedEvent now : upcasters.today(event)) {
      String where = recorded == null ? "a stored value" : where(recorded);
      Class<?> known = known(where, now.type(), now.version());
      if (known != null) {
        if (recorded != null) {
          checkOwnEvent(recorded, known, Set.copyOf(now.data().propertyNames()));
        }
        today.add(mapper.treeToValue((JsonNode) now.data(), known));
      }
    }
    return today;
  }

  /**
   * Refuses events of another application on the same store whose record has the same simple name.
   * This application's own events are accepted, even if the record has got more components since.
   *
   * @param present the fields of the event after its steps; null for those of its data
   */
  private void checkOwnEvent(RecordedEvent event, Class<?> known, @Nullable Set<String> present) {
    byte[] metadata = event.event().metadata();
    if (EventMetadata.hasClass(metadata, known)) {
      return;
    }
    String writer = EventMetadata.classOf(mapper, metadata);
    Set<String> has = present == null ? Fields.present(mapper, event.event().data()) : present;
    String lacking =
        fields.computeIfAbsent(known, _ -> Fields.of(mapper, known)).lacking(has, writer != null);
    if (lacking != null) {
      throw new SerializationException(
"""
%s cannot be read as %s because it lacks %s and has %s: another application may use the \
same type name%s. Give your event a different name with JsonEvents.named or, if this is an \
older version of your event, supply the missing fields with JsonEvents.changed\
"""
              .formatted(
                  where(event),
                  known.getName(),
                  lacking,
                  has,
                  writer == null ? "" : " (" + writer + ")"));
    }
  }

  /** The class of a type; null when its events are skipped. */
  private @Nullable Class<?> known(String where, String type, int version) {
    Class<?> known = types.classOf(type);
    if (known == null && strict) {
      throw new SerializationException(
          "%s has the unknown type %s: register its class, or declare it as renamed or removed"
              .formatted(where, type));
    }
    if (known != null && version > upcasters.version(type)) {
      throw new SerializationException(
          String.format(
              Locale.ROOT,
              "%s is a %s of version %d, but the latest known version is %d: it was written by a"
                  + " newer application",
              where,
              type,
              version,
              upcasters.version(type)));
    }
    return known;
  }

  /** Converts a value of a known class to JSON, to keep it elsewhere than in an event. */
  public VersionedEvent toJson(Object value) {
    String type = types.nameOf(value.getClass());
    byte[] json = mapper.writeValueAsBytes(value);
    if (!types.areExact(value.getClass())) {
      checkRoundTrip(value, json);
    }
    if (ExactTree.of(mapper, json) instanceof ObjectNode data) {
      return new VersionedEvent(type, upcasters.version(type), data);
    }
    throw new SerializationException(
        "%s is not written as a JSON object, so a process cannot store it: make it a record"
            .formatted(value.getClass().getName()));
  }

  /**
   * Converts JSON of any version to its present form, as {@link #read} does.
   *
   * @throws SerializationException when its type is not known, or its data is not of that type
   */
  public List<Object> fromJson(VersionedEvent kept) {
    try {
      return today(null, kept);
    } catch (JacksonException e) {
      throw new SerializationException(
          "a stored value cannot be read as %s: %s".formatted(kept.type(), e.getOriginalMessage()),
          e);
    }
  }

  private static String where(RecordedEvent event) {
    return String.format(Locale.ROOT, "event %d of %s", event.revision(), event.stream());
  }

  @Override
  public boolean knows(String type) {
    return types.classOf(upcasters.nameToday(type)) != null || upcasters.knows(type);
  }

  @Override
  public EventContext contextOf(RecordedEvent event) {
    return EventMetadata.read(mapper, event.event().metadata());
  }

  @Override
  public List<String> typesOf(Class<?> events) {
    return types.namesOf(events).stream()
        .flatMap(type -> upcasters.origins(type).stream())
        .distinct()
        .toList();
  }
}
