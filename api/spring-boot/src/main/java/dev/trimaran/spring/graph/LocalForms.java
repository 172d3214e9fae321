package dev.trimaran.spring.graph;

import dev.trimaran.spring.graph.PartsForm.Parts;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The forms for entries that stay in this JVM, where no released format applies. They keep the
 * classes of the JDK's fixed lists, and avoid the parsers of times.
 */
final class LocalForms {
  static final List<PartsForm<?>> IMMUTABLE =
      List.<PartsForm<?>>of(
          list(List.of(1), List::copyOf),
          // This class allows null if a stream has created the list.
          list(List.of(), elements -> elements.stream().toList()),
          list(
              Collections.singletonList(1),
              elements -> Collections.singletonList(elements.getFirst())),
          JdkValues.constant("EmptyList", Collections.emptyList()),
          JdkValues.constant("EmptySet", Collections.emptySet()),
          JdkValues.constant("EmptyMap", Collections.emptyMap()),
          JdkValues.form(
              OffsetDateTime.class,
              time -> Parts.of(time.toLocalDateTime(), time.getOffset()),
              parts -> OffsetDateTime.of(parts.get(0), parts.get(1))),
          JdkValues.form(
              ZonedDateTime.class,
              time -> Parts.of(time.toLocalDateTime(), time.getOffset(), time.getZone()),
              parts -> ZonedDateTime.ofInstant(parts.get(0), parts.get(1), parts.get(2))));

  static final List<Form> ALL =
      Stream.<Form>concat(
              IMMUTABLE.stream(),
              Stream.of(list(Arrays.asList(), elements -> Arrays.asList(elements.toArray()))))
          .toList();

  private LocalForms() {}

  static Optional<Form> find(Class<?> type) {
    return ALL.stream()
        .filter(form -> form instanceof PartsForm<?> parts && parts.type() == type)
        .findFirst()
        .or(() -> LocalScalar.find(type));
  }

  private static PartsForm<?> list(List<?> sample, Function<List<?>, Object> join) {
    return JdkValues.form(
        sample.getClass(), list -> Parts.of(list.toArray()), parts -> join.apply(parts.all()));
  }
}
