package dev.trimaran.events.toolkit.serialization;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The functions that compute the tags and the data subject of each class of events. */
record Labels(
    Map<Class<?>, Function<Object, List<String>>> taggers,
    int tagVersion,
    Map<Class<?>, SubjectFunction> subjects) {

  static final Labels NONE = new Labels(Map.of(), 1, Map.of());

  /** A function with the class or sealed interface for which it was declared. */
  record SubjectFunction(Class<?> declared, Function<Object, @Nullable String> function) {}

  /** Adds a function. Its tags come first, so the last declaration decides an event's stream. */
  Labels tagged(Collection<Class<?>> classes, Function<Object, List<String>> tagger) {
    var updated = new HashMap<>(taggers);
    classes.forEach(each -> updated.merge(each, tagger, (earlier, _) -> both(tagger, earlier)));
    return new Labels(updated, tagVersion, subjects);
  }

  private static Function<Object, List<String>> both(
      Function<Object, List<String>> first, Function<Object, List<String>> second) {
    return event ->
        Stream.concat(first.apply(event).stream(), second.apply(event).stream())
            .distinct()
            .toList();
  }

  Labels withTagVersion(int version) {
    return new Labels(taggers, version, subjects);
  }

  Labels subject(Collection<Class<?>> classes, SubjectFunction subject) {
    var updated = new HashMap<>(subjects);
    for (Class<?> each : classes) {
      SubjectFunction earlier = updated.put(each, subject);
      if (earlier != null && subject.declared().isAssignableFrom(earlier.declared())) {
        throw new IllegalArgumentException(
            """
            subject(%s.class) would replace the earlier subject(%s.class), whose person could then \
            not be erased. An event has one subject: declare a sealed interface before its \
            classes, and store each person's data in an event of its own\
            """
                .formatted(subject.declared().getSimpleName(), earlier.declared().getSimpleName()));
      }
    }
    return new Labels(taggers, tagVersion, updated);
  }

  List<String> tagsOf(Object event) {
    return taggers.getOrDefault(event.getClass(), _ -> List.of()).apply(event);
  }

  @Nullable String subjectOf(Object event) {
    SubjectFunction subject = subjects.get(event.getClass());
    return subject == null ? null : subject.function().apply(event);
  }

  /** Implements {@link JsonEvents#requireTagged}. */
  void requireTagged(List<Class<?>> queried) {
    for (Class<?> type : queried.isEmpty() ? List.of(Object.class) : queried) {
      if (taggers.keySet().stream().noneMatch(type::isAssignableFrom)) {
        throw new IllegalArgumentException(
            """
            the query selects %s by tags, but these events have none, so it would miss them: \
            declare JsonEvents.tagged(%s.class, event -> List.of(...))\
            """
                .formatted(
                    queried.isEmpty() ? "all events" : type.getSimpleName(),
                    queried.isEmpty() ? "Event" : type.getSimpleName()));
      }
    }
  }
}
