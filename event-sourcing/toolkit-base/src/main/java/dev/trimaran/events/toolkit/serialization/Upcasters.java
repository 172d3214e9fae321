package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The upcasters of a serializer. An upcaster is a function that converts an old event to a newer
 * version of its type. For every version of a type except the latest, one {@link Step} converts
 * that version to the next. The steps are applied when an event is read, so the log itself never
 * changes.
 */
final class Upcasters {

  /** The empty set of upcasters. */
  static final Upcasters NONE = new Upcasters(Map.of(), Map.of(), Set.of(), Map.of(), List.of());

  /**
   * Converts events of one version.
   *
   * @param into the types of the results
   */
  private record Step(
      List<String> into, Function<VersionedEvent, List<VersionedEvent>> transform) {}

  private final Map<String, List<Step>> steps;
  private final Map<String, String> renamed;
  private final Set<String> removed;
  private final Map<Class<?>, Optional<Function<RecordedEvent, ?>>> erasedReplacements;
  private final List<OldForm> oldForms;

  private Upcasters(
      Map<String, List<Step>> steps,
      Map<String, String> renamed,
      Set<String> removed,
      Map<Class<?>, Optional<Function<RecordedEvent, ?>>> erasedReplacements,
      List<OldForm> oldForms) {
    this.steps = steps;
    this.renamed = renamed;
    this.removed = removed;
    this.erasedReplacements = erasedReplacements;
    this.oldForms = oldForms;
  }

  /** Returns a copy with an additional step that converts version {@code from} of a type. */
  Upcasters step(
      String type,
      int from,
      List<String> into,
      Function<VersionedEvent, List<VersionedEvent>> transform) {
    String name = currentName(type);
    if (from != version(name)) {
      throw new SerializationException(
          String.format(
              Locale.ROOT,
              "%s is currently at version %d, so the next upcaster must start from that version,"
                  + " not from %d",
              name,
              version(name),
              from));
    }
    var updated = new HashMap<>(steps);
    var chain = new ArrayList<>(steps.getOrDefault(name, List.of()));
    chain.add(new Step(into, transform));
    updated.put(name, chain);
    return new Upcasters(updated, renamed, removed, erasedReplacements, oldForms);
  }

  /** Returns a copy in which a type is renamed. */
  Upcasters renamed(String oldName, String newName) {
    String current = currentName(newName);
    if (oldName.equals(current) || (steps.containsKey(oldName) && steps.containsKey(current))) {
      throw new SerializationException(
          "cannot rename %s to %s, which already has its own version history"
              .formatted(oldName, newName));
    }
    var names = new HashMap<>(renamed);
    names.put(oldName, newName);
    var chains = new HashMap<>(steps);
    List<Step> chain = chains.remove(oldName);
    if (chain != null) {
      chains.put(current, chain);
    }
    return new Upcasters(chains, names, removed, erasedReplacements, oldForms);
  }

  /** Returns a copy in which a type is marked as removed. */
  Upcasters removed(String type) {
    var updated = new LinkedHashSet<>(removed);
    updated.add(type);
    return new Upcasters(steps, renamed, updated, erasedReplacements, oldForms);
  }

  /**
   * Returns a copy with a function that creates a substitute for an erased event of the given
   * class, or with null if such events are skipped.
   */
  Upcasters erasedReplacements(Class<?> event, @Nullable Function<RecordedEvent, ?> factory) {
    var updated = new HashMap<>(erasedReplacements);
    updated.put(event, Optional.ofNullable(factory));
    return new Upcasters(steps, renamed, removed, updated, oldForms);
  }

  /** Returns a copy in which new events of a type are written in an old form. */
  Upcasters writing(OldForm form) {
    String name = currentName(form.type());
    boolean isOld = form.version() < version(name) || !name.equals(form.type());
    if (!isOld || form.version() < 1 || form.version() > version(name) || isRemoved(name)) {
      throw new SerializationException(
          "%s version %s is not an old form of an event: call stillWriting after changed or renamed"
              .formatted(form.type(), form.version()));
    }
    if (oldForm(name) != null) {
      throw new SerializationException(
          name + " is already written in an old form: give its old name and version in one call");
    }
    var updated = new ArrayList<>(oldForms);
    updated.add(form);
    return new Upcasters(steps, renamed, removed, erasedReplacements, updated);
  }

  /** Returns the form in which new events of a type are written, or null for its current form. */
  @Nullable OldForm oldForm(String type) {
    for (OldForm form : oldForms) {
      if (currentName(form.type()).equals(type)) {
        return form;
      }
    }
    return null;
  }

  /**
   * Returns the replacement for an event whose personal data has been erased, or an empty list if
   * no replacement is declared.
   */
  List<Object> replacement(RecordedEvent event, @Nullable Class<?> eventClass) {
    return eventClass == null
        ? List.of()
        : erasedReplacements
            .getOrDefault(eventClass, Optional.empty())
            .map(factory -> List.<Object>of(factory.apply(event)))
            .orElse(List.of());
  }

  /** Returns whether a class into which a stored type is converted skips its erased events. */
  boolean skipsErased(String type, EventTypes types) {
    return erasedReplacements.entrySet().stream()
        .anyMatch(declared ->
            declared.getValue().isEmpty()
                && sourceTypes(types.nameOf(declared.getKey())).contains(type));
  }

  /** Returns the current name of a type, following all renames. */
  String currentName(String type) {
    String name = type;
    for (String next = renamed.get(name); next != null; next = renamed.get(name)) {
      name = next;
    }
    return name;
  }

  /** Returns the current version of a type. */
  int version(String type) {
    return steps.getOrDefault(currentName(type), List.of()).size() + 1;
  }

  /** Returns whether the last step of a type produces only events of other types. */
  boolean isSplitIntoOthers(String type) {
    List<Step> chain = steps.get(type);
    return chain != null
        && chain.getLast().into().stream().map(this::currentName).noneMatch(type::equals);
  }

  boolean isRemoved(String type) {
    return removed.contains(type) || removed.contains(currentName(type));
  }

  /** Returns whether the type has upcasters or is marked as removed. */
  boolean knows(String type) {
    return isRemoved(type) || steps.containsKey(currentName(type));
  }

  /** Converts an event through all its steps, and returns the results in order. */
  List<VersionedEvent> upcast(VersionedEvent event) {
    String name = currentName(event.type());
    if (isRemoved(name)) {
      return List.of();
    }
    List<Step> chain = steps.getOrDefault(name, List.of());
    if (event.version() > chain.size()) {
      return List.of(new VersionedEvent(name, event.version(), event.data()));
    }
    Step step = chain.get(event.version() - 1);
    List<VersionedEvent> upcast = new ArrayList<>();
    for (VersionedEvent next : step.transform().apply(event)) {
      if (!step.into().contains(next.type())) {
        throw new SerializationException(
            String.format(
                Locale.ROOT,
                "the upcaster for %s version %d returned %s, but was declared to return %s",
                name,
                event.version(),
                next.type(),
                step.into()));
      }
      if (currentName(next.type()).equals(name) && next.version() <= event.version()) {
        throw new SerializationException(
            String.format(
                Locale.ROOT,
                "the upcaster for %s version %d returned version %d, but must return a higher"
                    + " version",
                name,
                event.version(),
                next.version()));
      }
      upcast.addAll(upcast(next));
    }
    return upcast;
  }

  /** Implements {@link EventSerializer#conversions}. The texts are a stored format. */
  Map<String, String> describe(EventTypes types) {
    types.requireUniqueNames();
    requireUsedResults(types);
    Set<String> declared = new HashSet<>(steps.keySet());
    declared.addAll(renamed.keySet());
    declared.addAll(removed);
    Map<String, String> described = new HashMap<>();
    for (String type : declared) {
      Set<String> reached = new TreeSet<>();
      describe(type, reached);
      described.put(type, String.join(", ", reached));
    }
    for (var replaced : erasedReplacements.entrySet()) {
      String name = types.nameOf(replaced.getKey());
      for (String type : sourceTypes(name)) {
        if (currentName(type).equals(name) && replaced.getValue().isPresent()) {
          described.put("$erased:" + type, "replaced");
        }
      }
    }
    return Map.copyOf(described);
  }

  /** Rejects an upcaster whose results no class reads, which is usually a misspelled type. */
  private void requireUsedResults(EventTypes types) {
    // A serializer without classes converts JSON for SQL projections.
    if (types.names().isEmpty()) {
      return;
    }
    steps.forEach((type, chain) -> {
      for (String result : chain.getLast().into()) {
        String name = currentName(result);
        if (types.classOf(name) == null && !isRemoved(result) && !isSplitIntoOthers(name)) {
          throw new SerializationException(
              """
              an upcaster is declared for the unknown type %1$s; the registered types are %2$s: \
              correct the name, register its class, or declare renamed("%1$s", ...) or removed("%1$s")\
              """
                  .formatted(name, types.names()));
        }
      }
    });
  }

  /** Adds the current name and version of a type, and of all types into which it is split. */
  private void describe(String type, Set<String> reached) {
    String name = currentName(type);
    String current = name + " v" + version(name);
    if (isRemoved(name)) {
      reached.add(name + " removed");
    } else if (!reached.contains(current)) {
      reached.add(current);
      for (Step step : steps.getOrDefault(name, List.of())) {
        step.into().forEach(result -> describe(result, reached));
      }
    }
  }

  /** Returns all types whose events can be upcast to this type, starting with the type itself. */
  List<String> sourceTypes(String type) {
    Set<String> sourceTypes = new LinkedHashSet<>(List.of(type));
    int before;
    do {
      before = sourceTypes.size();
      renamed.forEach((oldName, newName) -> {
        if (sourceTypes.contains(newName)) {
          sourceTypes.add(oldName);
        }
      });
      steps.forEach((from, chain) -> {
        if (chain.stream().anyMatch(step -> step.into().stream().anyMatch(sourceTypes::contains))) {
          sourceTypes.add(from);
        }
      });
    } while (sourceTypes.size() > before);
    return List.copyOf(sourceTypes);
  }
}
