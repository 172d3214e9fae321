package dev.trimaran.events.toolkit.serialization;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Maps event type names to classes. By default, the type name is the simple name of the class. */
final class EventTypes {

  private final Map<String, Class<?>> classes = new LinkedHashMap<>();
  private final Map<Class<?>, String> names = new LinkedHashMap<>();

  /**
   * Describes two classes with the same type name, or is null. Only a lookup reports this, because
   * the application may still give one of them another name.
   */
  private @Nullable String duplicate;

  /**
   * Creates the mapping for the given classes. A sealed interface stands for all records that
   * implement it.
   */
  static EventTypes of(List<Class<?>> eventClasses) {
    var types = new EventTypes();
    eventClasses.forEach(eventClass ->
        concreteClasses(eventClass).forEach(leaf -> types.add(leaf.getSimpleName(), leaf)));
    return types;
  }

  /** Returns a copy of this mapping with a different type name for a class. */
  EventTypes renamed(Class<?> event, String name) {
    var types = new EventTypes();
    if (!names.containsKey(event)) {
      throw new SerializationException(
          "cannot name " + event.getName() + " because it is not a registered event class");
    }
    names.forEach(
        (eventClass, old) -> types.add(eventClass.equals(event) ? name : old, eventClass));
    return types;
  }

  private void add(String name, Class<?> event) {
    Class<?> other = classes.putIfAbsent(name, event);
    if (other != null && !other.equals(event)) {
      duplicate =
          """
          %s and %s would both be events of type %s: give one of them another name with \
          JsonEvents.named. For a process, call that method inside ProcessDefinition.since\
          """
              .formatted(other.getName(), event.getName(), name);
    }
    names.put(event, name);
    ExactTypes.requireReadable(event);
  }

  private static List<Class<?>> concreteClasses(Class<?> eventClass) {
    if (!eventClass.isSealed()) {
      if (eventClass.isInterface()) {
        throw new SerializationException(
            eventClass.getName()
                + " is not sealed: seal the interface, or register its records individually");
      }
      return List.of(eventClass);
    }
    List<Class<?>> concreteClasses = new ArrayList<>();
    for (Class<?> kind : eventClass.getPermittedSubclasses()) {
      concreteClasses.addAll(concreteClasses(kind));
    }
    return concreteClasses;
  }

  /** Throws if two classes have the same type name. */
  void requireUniqueNames() {
    if (duplicate != null) {
      throw new SerializationException(duplicate);
    }
  }

  /** Returns the registered type names. */
  Set<String> names() {
    return classes.keySet();
  }

  /** Returns the class for a type name, or null if the name is unknown. */
  @Nullable Class<?> classOf(String type) {
    requireUniqueNames();
    return classes.get(type);
  }

  /** Returns the type name of a class. */
  String nameOf(Class<?> event) {
    requireUniqueNames();
    return registeredName(event);
  }

  private String registeredName(Class<?> event) {
    String name = names.get(event);
    if (name == null) {
      throw new SerializationException(
          event.getName()
              + " is not a registered event class; the registered types are "
              + names.values());
    }
    return name;
  }

  /** Returns the type names of a record, or of all records of a sealed interface. */
  List<String> namesOf(Class<?> eventClass) {
    return concreteClasses(eventClass).stream().map(this::nameOf).toList();
  }

  /**
   * Returns a registered record, or all records of a sealed interface, whatever their names are.
   */
  List<Class<?>> classesOf(Class<?> eventClass) {
    List<Class<?>> all = concreteClasses(eventClass);
    all.forEach(this::registeredName);
    return all;
  }
}
