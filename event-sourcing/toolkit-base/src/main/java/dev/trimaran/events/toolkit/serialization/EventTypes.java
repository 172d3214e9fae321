package dev.trimaran.events.toolkit.serialization;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maps the types of events to classes. A type is the simple name of its class, unless it was
 * renamed.
 */
final class EventTypes {

  private final Map<String, Class<?>> classes = new LinkedHashMap<>();
  private final Map<Class<?>, String> names = new LinkedHashMap<>();

  /** The classes whose values are always read as they were written. */
  private final Set<Class<?>> exact = new HashSet<>();

  /** Creates the mapping for these records, and for the records of these sealed interfaces. */
  static EventTypes of(List<Class<?>> families) {
    var types = new EventTypes();
    families.forEach(
        family -> leaves(family).forEach(leaf -> types.add(leaf.getSimpleName(), leaf)));
    return types;
  }

  /** The same mapping with another name for a class. */
  EventTypes renamed(Class<?> event, String name) {
    var types = new EventTypes();
    if (!names.containsKey(event)) {
      throw new SerializationException(
          "cannot name " + event.getName() + " because it is not a registered event class");
    }
    names.forEach((known, old) -> types.add(known.equals(event) ? name : old, known));
    return types;
  }

  private void add(String name, Class<?> event) {
    Class<?> other = classes.putIfAbsent(name, event);
    if (other != null && !other.equals(event)) {
      throw new SerializationException(
          "%s and %s would both be events of type %s: give one of them another name"
              .formatted(other.getName(), event.getName(), name));
    }
    names.put(event, name);
    if (ExactTypes.areExact(event)) {
      exact.add(event);
    }
  }

  /**
   * Whether all values of a class are read as they were written. If not, each value has to be
   * checked.
   */
  boolean areExact(Class<?> event) {
    return exact.contains(event);
  }

  private static List<Class<?>> leaves(Class<?> family) {
    if (!family.isSealed()) {
      if (family.isInterface()) {
        throw new SerializationException(
            family.getName()
                + " is not sealed: seal the interface, or register its records individually");
      }
      return List.of(family);
    }
    List<Class<?>> leaves = new ArrayList<>();
    for (Class<?> kind : family.getPermittedSubclasses()) {
      leaves.addAll(leaves(kind));
    }
    return leaves;
  }

  /** The class of a type, or null. */
  @Nullable Class<?> classOf(String type) {
    return classes.get(type);
  }

  /** The type of a class. */
  String nameOf(Class<?> event) {
    String name = names.get(event);
    if (name == null) {
      throw new SerializationException(
          event.getName()
              + " is not a registered event class; the registered types are "
              + names.values());
    }
    return name;
  }

  /** The types of all records of a class. */
  List<String> namesOf(Class<?> family) {
    return leaves(family).stream().map(this::nameOf).toList();
  }
}
