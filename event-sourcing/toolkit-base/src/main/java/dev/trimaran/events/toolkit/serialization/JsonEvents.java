package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.json.ExactTree;
import dev.trimaran.json.ValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serializes event records as JSON, with one field per record component. An event's type name in
 * the log is the simple name of its record. Unknown fields are ignored when reading. If a
 * component's type is a sealed interface, its JSON object gets an extra field, {@code kind}, that
 * names the implementing record.
 *
 * <pre>{@code
 * JsonEvents.of(BankEvent.class)
 *     .tagged(Opened.class, opened -> List.of("owner:" + opened.owner()))
 *     .changed("Opened", 1, data -> data.put("currency", "EUR"))     // version 1 had no currency
 *     .renamed("AccountClosed", "Closed")
 * }</pre>
 *
 * <p>Stored events are never modified. Instead, old events are converted (upcast) to the current
 * version each time they are read. Instances are immutable, and each configuration method returns a
 * modified copy.
 *
 * <p>An event is read as it was written, or the operation fails. Numbers, {@code java.time} types,
 * enums, {@code Optional}, records, sealed types, collections, maps, plain Java classes and Kotlin
 * classes are supported. A write is rejected if a value would be read back differently, which can
 * happen with a component of type {@code Object}. A record's methods, such as {@code getTotal()},
 * are ignored unless annotated with {@code JsonProperty}. JDK types use Jackson's notation.
 *
 * <p>A field that an older event lacks gets its default. If the event also has an unknown field,
 * the read fails, because a field may have been renamed. Declare a rename with {@link #changed} or
 * {@code @JsonAlias("oldName")}, and a dropped field with {@code @JsonIgnoreProperties("oldName")}
 * on the class. If several applications share a store, use {@link #named} to give their event types
 * distinct names.
 */
public final class JsonEvents implements EventSerializer {

  /** Holds a value whose JSON is not an object, such as a Kotlin value class, outside an event. */
  private static final String WRAPPED = "$value";

  private final ValueMapper values;
  private final JsonMapper mapper;
  private final EventTypes types;
  private final Labels labels;
  private final Upcasters upcasters;
  private final boolean strict;

  private volatile @Nullable Map<String, String> conversions;

  private JsonEvents(
      ValueMapper values, EventTypes types, Labels labels, Upcasters upcasters, boolean strict) {
    this.values = values;
    this.mapper = values.base();
    this.types = types;
    this.labels = labels;
    this.upcasters = upcasters;
    this.strict = strict;
  }

  /**
   * Creates a serializer for the given records, or for all records of the given sealed interfaces.
   * If two records have the same simple name, call {@link #named} for one of them.
   *
   * @throws SerializationException if an interface is not sealed
   */
  public static JsonEvents of(Class<?>... events) {
    return new JsonEvents(
        ValueMapper.DEFAULT, EventTypes.of(List.of(events)), Labels.NONE, Upcasters.NONE, true);
  }

  // ---- how events are written

  /**
   * Adds a function that computes tags for the events of a class or a sealed interface. Queries
   * select events by these tags. If several functions apply, an event gets the tags of all of them,
   * starting with those of the last one. A function is also applied to stored events, so its result
   * must depend only on the event. When you add or change one, increase the {@linkplain
   * #tagVersion(int) tag version}.
   */
  public <E> JsonEvents tagged(Class<E> event, Function<E, List<String>> tagger) {
    return with(labels.tagged(types.classesOf(event), value -> tagger.apply(event.cast(value))));
  }

  private JsonEvents with(Labels changed) {
    return new JsonEvents(values, types, changed, upcasters, strict);
  }

  /**
   * Checks that each of the classes has tags, or that any class has if the list is empty.
   *
   * @hidden for the toolkit's own packages
   */
  public void requireTagged(List<Class<?>> queried) {
    labels.requireTagged(queried);
  }

  /**
   * Sets the version of the {@linkplain #tagged tagging functions}, which is 1 by default. Increase
   * it whenever a function returns new tags for existing events. The first decision then examines
   * all stored events, so that no decision misses an event that lacks such a tag.
   *
   * <p>If you forget to increase the version, a sample at the next start detects most changes. A
   * background audit of 100 events per second finds the others, but decisions can miss events until
   * then.
   *
   * <p>Concurrent decisions wait for the first one. To build the index before you accept requests,
   * call {@code store.state} with any tag.
   *
   * <p>Once the log has 1,000 tagged events, the audit's result is stored in streams whose names
   * start with {@code handler::tags}. Without permission to write those streams and their metadata,
   * each start repeats the audit, and a decision over a late tag may read all events of its type.
   * Do not truncate or limit those streams.
   *
   * <p>The result covers the streams that the application's user may read, so also increase the
   * version when that user gains access to old streams. Users who have different permissions and no
   * login name, as with client certificates, need different versions.
   *
   * @throws IllegalArgumentException if the version is less than 1
   */
  public JsonEvents tagVersion(int version) {
    Checks.argument(version >= 1, "the tag version must be at least 1, but is " + version);
    return with(labels.withTagVersion(version));
  }

  @Override
  public int tagVersion() {
    return labels.tagVersion();
  }

  /**
   * Names the person whom the events of a class are about, so that {@code EventStore.forget} can
   * erase them. The name itself is not erased, so use an opaque ID of at most 1,024 bytes. The
   * function returns null for an event without personal data. A function for a class overrides an
   * earlier one for its sealed interface.
   *
   * @throws IllegalArgumentException if the class or one of its subtypes already has a function
   */
  public <E> JsonEvents subject(Class<E> event, Function<E, @Nullable String> subject) {
    var function = new Labels.SubjectFunction(event, value -> subject.apply(event.cast(value)));
    return with(labels.subject(types.classesOf(event), function));
  }

  /**
   * Sets the type name under which events of a class are stored. The default is the class's simple
   * name.
   */
  public JsonEvents named(Class<?> event, String type) {
    return new JsonEvents(values, types.renamed(event, type), labels, upcasters, strict);
  }

  /**
   * Returns a copy that uses a custom Jackson mapper. To keep the default JSON format, derive the
   * custom mapper from {@code mapper().rebuild()}.
   *
   * <p>The mapper writes all events and snapshots, and the commands and facts of processes. A
   * snapshot, command or fact that the default mapper wrote earlier is still read with that mapper.
   */
  public JsonEvents with(JsonMapper customMapper) {
    return with(ValueMapper.of(customMapper));
  }

  JsonEvents with(ValueMapper custom) {
    return new JsonEvents(custom, types, labels, upcasters, strict);
  }

  @Override
  public ValueMapper valueMapper() {
    return values;
  }

  /** Returns the mapper that converts records to and from JSON. */
  public JsonMapper mapper() {
    return mapper;
  }

  EventTypes types() {
    return types;
  }

  Upcasters upcasters() {
    return upcasters;
  }

  // ---- schema evolution

  /**
   * Declares a new version of an event type by adding an upcaster, which is a function that
   * converts an old event to the next version. Events of version {@code from} or older are upcast
   * when they are read. New events are written with version {@code from + 1}, which earlier
   * releases of the application cannot read; see {@link #stillWriting(String, int, Consumer)}.
   *
   * @param from the last version with the old structure; versions start at 1 and must be declared
   *     in order
   * @param transform a function that converts an event's JSON to the next version, in place
   */
  public JsonEvents changed(String type, int from, Consumer<ObjectNode> transform) {
    String name = upcasters.currentName(type);
    return since(
        upcasters.step(
            name,
            from,
            List.of(name),
            previous -> {
              transform.accept(previous.data());
              return List.of(new VersionedEvent(name, from + 1, previous.data()));
            }));
  }

  /**
   * Declares that each event of an old version of a type is replaced with zero or more other events
   * when it is read.
   *
   * @param from the last version that is replaced; versions start at 1
   * @param into the type names of the replacement events. They are declared here so that a query
   *     for one of these types also finds the old events
   * @param transform a function that converts an old event to its replacements, which may then be
   *     upcast further
   */
  public JsonEvents split(
      String type,
      int from,
      List<String> into,
      Function<VersionedEvent, List<VersionedEvent>> transform) {
    return since(upcasters.step(type, from, List.copyOf(into), transform));
  }

  /** Declares that an event type was renamed. Version numbers carry over to the new name. */
  public JsonEvents renamed(String previous, String current) {
    return since(upcasters.renamed(previous, current));
  }

  /**
   * Keeps writing a {@linkplain #changed changed} event in an old version, so that the
   * application's previous release can read it during a rolling deployment and after a rollback.
   * Remove this call in the next release. A value that would not be read back equal is rejected
   * with a {@link SerializationException}.
   *
   * @param type the name to write; if the type was also {@linkplain #renamed renamed}, its old name
   * @param version the version to write
   * @param downcaster a function that converts the current JSON to that version, in place
   */
  public JsonEvents stillWriting(String type, int version, Consumer<ObjectNode> downcaster) {
    return since(upcasters.writing(new OldForm(type, version, downcaster)));
  }

  /**
   * Like {@link #stillWriting(String, int, Consumer)}, for an event that was only {@linkplain
   * #renamed renamed}.
   */
  public JsonEvents stillWriting(String previousName) {
    return stillWriting(previousName, version(previousName), data -> {});
  }

  /** Declares that event types were removed. Events of these types are skipped when reading. */
  public JsonEvents removed(String... previous) {
    Upcasters since = upcasters;
    for (String type : previous) {
      since = since.removed(type);
    }
    return since(since);
  }

  /**
   * Declares what to return in place of an erased event of the given class. An event's data is
   * erased when the person that it is about (its {@linkplain Subject data subject}) is erased from
   * the store. A decision fails on an erased event unless it has a replacement or is {@linkplain
   * #skippingForgotten skipped}.
   *
   * @param replacement a function that creates the replacement from the recorded event, whose data
   *     is empty
   */
  public <E> JsonEvents forgotten(
      Class<E> event, Function<RecordedEvent, ? extends E> replacement) {
    return whenErased(event, replacement);
  }

  /**
   * Declares that decisions do not need the erased events of a class or a sealed interface, so that
   * they skip those events instead of failing. See also {@link #forgotten}.
   */
  public JsonEvents skippingForgotten(Class<?> event) {
    return whenErased(event, null);
  }

  @Override
  public boolean skipsErased(String type) {
    return !knows(type) || upcasters.isRemoved(type) || upcasters.skipsErased(type, types);
  }

  private JsonEvents whenErased(Class<?> event, @Nullable Function<RecordedEvent, ?> replacement) {
    Upcasters since = upcasters;
    for (Class<?> each : types.classesOf(event)) {
      since = since.erasedReplacements(each, replacement);
    }
    return since(since);
  }

  /**
   * Returns a copy that skips events of unknown types. By default, such events cause an exception,
   * because state that is rebuilt without them may be wrong.
   */
  public JsonEvents ignoringUnknown() {
    return new JsonEvents(values, types, labels, upcasters, false);
  }

  private JsonEvents since(Upcasters since) {
    return new JsonEvents(values, types, labels, since, strict);
  }

  /** Returns the current version of an event type, starting at 1. */
  @Override
  public int version(String type) {
    return upcasters.version(type);
  }

  @Override
  public Map<String, String> conversions() {
    Map<String, String> described = conversions;
    if (described == null) {
      described = upcasters.describe(types);
      conversions = described;
    }
    return described;
  }

  // ---- writing and reading

  /** A value's JSON, with the name and version under which it is stored. */
  private record Encoded(String type, int version, byte[] data) {}

  private Encoded encode(Object value) {
    String type = types.nameOf(value.getClass());
    byte[] data;
    try {
      data = values.write(value);
    } catch (ValueException e) {
      throw new SerializationException(String.valueOf(e.getMessage()), e);
    }
    OldForm old = upcasters.oldForm(type);
    return old == null
        ? new Encoded(type, upcasters.version(type), data)
        : new Encoded(old.type(), old.version(), old.write(this, value, data));
  }

  @Override
  public ProposedEvent write(UUID id, Object event, EventContext context) {
    try {
      Encoded encoded = encode(event);
      return new ProposedEvent(
          id,
          encoded.type(),
          ContentType.JSON,
          encoded.data(),
          EventMetadata.write(
              mapper,
              id,
              context,
              encoded.version(),
              values.storedName(event.getClass()),
              labels.subjectOf(event)),
          labels.tagsOf(event));
    } catch (JacksonException e) {
      throw new SerializationException(
          event.getClass().getName() + " cannot be written as JSON: " + e.getOriginalMessage(), e);
    }
  }

  @Override
  public List<Object> read(RecordedEvent event) {
    var _ = conversions(); // Rejects an upcaster for an unknown type.
    String type = upcasters.currentName(event.type());
    if (upcasters.isRemoved(type) || isToolkitRecord(event)) {
      return List.of();
    }
    if (Shredded.is(event)) {
      return upcasters.replacement(event, types.classOf(type));
    }
    byte[] data = event.event().data();
    int version = EventMetadata.version(mapper, event.event().metadata());
    try {
      if (version >= upcasters.version(type)) {
        Class<?> eventClass = eventClass(event, type, version);
        return eventClass == null ? List.of() : List.of(values.read(data, eventClass));
      }
      if (ExactTree.parse(mapper, data) instanceof ObjectNode fields) {
        return upcast(event, new VersionedEvent(type, version, fields));
      }
      throw new SerializationException(location(event) + " is not a JSON object");
    } catch (JacksonException | ValueException e) {
      throw unreadable(event, type, e);
    }
  }

  /**
   * Explains a failure to read an event, or a value that is stored elsewhere if the event is null.
   */
  private SerializationException unreadable(
      @Nullable RecordedEvent event, String type, RuntimeException cause) {
    String reason =
        cause instanceof JacksonException jackson
            ? jackson.getOriginalMessage()
            : cause.getMessage();
    String advice = "";
    if (cause instanceof ValueException changed) {
      advice =
          "; or convert the old form with JsonEvents.changed(\"%s\", %s, data -> ...)"
              .formatted(type, version(type));
      String writer =
          event == null ? null : EventMetadata.classOf(mapper, event.event().metadata());
      Class<?> own = types.classOf(type);
      if (changed.isPossibleRename()
          && event != null
          && own != null
          && !own.getName().equals(writer)) {
        advice +=
            "; if another application%s uses the same type name, give yours another with JsonEvents.named"
                .formatted(writer == null ? "" : " (" + writer + ")");
      }
    }
    return new SerializationException(
        "%s cannot be read as %s: %s%s".formatted(location(event), type, reason, advice), cause);
  }

  /** A query for all events also returns the toolkit's checkpoints, steps and snapshots. */
  private boolean isToolkitRecord(RecordedEvent event) {
    String stream = event.stream();
    String type = event.type();
    boolean isOfWorker =
        (stream.startsWith("handler:") || stream.startsWith("process:"))
            && (type.startsWith("Trimaran")
                || type.equals("ProcessProgress")
                || type.equals("ProcessStep"));
    return (isOfWorker || (type.equals("Snapshot") && stream.startsWith("snapshot-")))
        && !knows(type);
  }

  /**
   * Upcasts and deserializes a value.
   *
   * @param recorded the event that the value comes from, or null if the value is stored elsewhere
   */
  List<Object> upcast(@Nullable RecordedEvent recorded, VersionedEvent event) {
    List<Object> upcast = new ArrayList<>();
    for (VersionedEvent current : upcasters.upcast(event)) {
      Class<?> eventClass = eventClass(recorded, current.type(), current.version());
      if (eventClass != null) {
        boolean isWrapped = recorded == null && current.data().has(WRAPPED);
        JsonNode data = isWrapped ? current.data().get(WRAPPED) : current.data();
        try {
          upcast.add(values.read(data, eventClass));
        } catch (ValueException e) {
          throw unreadable(recorded, current.type(), e);
        }
      }
    }
    return upcast;
  }

  /** Returns the class for a type, or null if events of that type are skipped. */
  private @Nullable Class<?> eventClass(@Nullable RecordedEvent event, String type, int version) {
    Class<?> eventClass = types.classOf(type);
    if (eventClass == null && strict) {
      throw new SerializationException(
          "%s has the unknown type %s: register its class, or declare it as renamed or removed"
              .formatted(location(event), type));
    }
    if (eventClass != null && version > upcasters.version(type)) {
      throw new SerializationException(
          String.format(
              Locale.ROOT,
              "%s is a %s of version %d, but the latest known version is %d: it was written by a"
                  + " newer application",
              location(event),
              type,
              version,
              upcasters.version(type)));
    }
    return eventClass;
  }

  /** Converts a value of a registered class to versioned JSON, for storing it outside an event. */
  public VersionedEvent toJson(Object value) {
    Encoded encoded = encode(value);
    JsonNode json = ExactTree.parse(mapper, encoded.data());
    ObjectNode data =
        json instanceof ObjectNode object ? object : mapper.createObjectNode().set(WRAPPED, json);
    return new VersionedEvent(encoded.type(), encoded.version(), data);
  }

  /**
   * Upcasts and deserializes JSON of any version, in the same way as {@link #read}.
   *
   * @throws SerializationException if the type is unknown or the data does not match the type
   */
  public List<Object> fromJson(VersionedEvent stored) {
    try {
      return upcast(null, stored);
    } catch (JacksonException e) {
      throw unreadable(null, stored.type(), e);
    }
  }

  static String location(@Nullable RecordedEvent event) {
    return event == null
        ? "a stored value"
        : String.format(Locale.ROOT, "event %d of %s", event.revision(), event.stream());
  }

  @Override
  public boolean knows(String type) {
    return types.classOf(upcasters.currentName(type)) != null || upcasters.knows(type);
  }

  @Override
  public EventContext contextOf(RecordedEvent event) {
    return EventMetadata.read(mapper, event.event().metadata());
  }

  @Override
  public List<String> typesOf(Class<?> events) {
    return types.namesOf(events).stream()
        .flatMap(type -> upcasters.sourceTypes(type).stream())
        .distinct()
        .toList();
  }

  @Override
  public List<String> subjectTypes() {
    return labels.subjects().keySet().stream()
        .flatMap(event -> typesOf(event).stream())
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public List<String> taggedTypes() {
    return labels.taggers().keySet().stream()
        .flatMap(type -> typesOf(type).stream())
        .distinct()
        .sorted()
        .toList();
  }
}
