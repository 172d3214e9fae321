package dev.trimaran.apichaos.values;

import dev.trimaran.apichaos.values.ValueType.Container;
import dev.trimaran.apichaos.values.ValueType.Enumeration;
import dev.trimaran.apichaos.values.ValueType.Instance;
import dev.trimaran.apichaos.values.ValueType.Kind;
import dev.trimaran.apichaos.values.ValueType.Member;
import dev.trimaran.apichaos.values.ValueType.Scalar;
import dev.trimaran.apichaos.values.ValueType.Sealed;
import dev.trimaran.apichaos.values.ValueType.Shape;
import dev.trimaran.apichaos.values.ValueType.Struct;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The model: what a class must make of a value that another version has stored. A reader sees only
 * the stored form, so two types with the same form, such as a string and an enum, convert exactly.
 */
final class ReadTable {
  /**
   * Typed Raft differs from JSON in three ways. It stores an optional as a list, and a float as the
   * equal double. It ignores an unknown field only while that field is unused.
   */
  enum Notation {
    JSON,
    RAFT_COMMAND,
    RAFT_STATE
  }

  /**
   * The result that the rules require.
   *
   * @param value the value to be read, or null if the read must fail
   * @param mayFail whether the rules allow an error instead of the value
   */
  record Result(@Nullable Instance value, boolean mayFail, TreeSet<Rule> rules) {}

  private static final List<?> EMPTY_VALUES =
      List.of(false, (short) 0, 0, 0L, 0f, 0d, "", List.of());

  private final Notation notation;
  private final boolean isRaft;
  private final TreeSet<Rule> rules = new TreeSet<>(Set.of(Rule.SAME_FIELDS));
  private boolean mayFail;

  private ReadTable(Notation notation) {
    this.notation = notation;
    isRaft = notation != Notation.JSON;
  }

  static Result read(Instance written, Struct reader, Notation notation) {
    var table = new ReadTable(notation);
    Instance value = table.object(written, reader);
    return new Result(table.rules.last().isError() ? null : value, table.mayFail, table.rules);
  }

  private @Nullable Object fail(Rule rule) {
    rules.add(rule);
    return null;
  }

  private Instance object(Instance written, Struct reader) {
    Map<String, Member> unread = new LinkedHashMap<>();
    written.type().members().forEach(member -> unread.put(member.name(), member));
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    boolean lacksField = false;
    for (Member member : reader.members()) {
      Member stored = unread.remove(member.name());
      if (stored == null && unread.containsKey(member.alias())) {
        stored = unread.remove(member.alias());
        rules.add(Rule.ALIAS);
      }
      lacksField |= stored == null;
      values.put(
          member.name(),
          stored == null
              ? missing(member, reader)
              : value(written.values().get(stored.name()), stored.type(), member.type()));
    }
    for (Member member : unread.values()) {
      unknown(member, written, reader, lacksField);
    }
    // JSON may contain the result of a getter, which is then an unknown field.
    mayFail |=
        !isRaft && lacksField && written.type().hasComputedGetter() && !reader.hasComputedGetter();
    return new Instance(reader, values);
  }

  private @Nullable Object missing(Member member, Struct reader) {
    rules.add(member.initial() == null ? Rule.MISSING_FIELD : Rule.DEFAULT);
    // Without a constructor or a method to call, only a constant's value can be known.
    mayFail |=
        reader.shape() == Shape.VALUE
            && reader.members().stream().anyMatch(ReadTable::hasComputedInitializer);
    if (!member.isNullable() && member.initialOrZero() == null) {
      return fail(Rule.REQUIRED_FIELD);
    }
    return member.initialOrZero();
  }

  private static boolean hasComputedInitializer(Member member) {
    Object initial = member.initial();
    return initial != null
        && Stream.of(BigDecimal.class, UUID.class, Instant.class, List.class)
            .anyMatch(type -> type.isInstance(initial));
  }

  private void unknown(Member member, Instance written, Struct reader, boolean lacksField) {
    if (reader.dropped().contains(member.name())) {
      rules.add(Rule.DROPPED_FIELD);
    } else if (lacksField) {
      rules.add(Rule.RENAME);
    } else if (isRaft && !isUnused(member, written)) {
      rules.add(Rule.USED_FIELD);
    } else {
      rules.add(Rule.UNKNOWN_FIELD);
    }
  }

  private boolean isUnused(Member member, Instance written) {
    Object value = written.values().get(member.name());
    if (written.type().shape() == Shape.RECORD) {
      return Objects.equals(value, member.type().zero());
    }
    return notation == Notation.RAFT_STATE
        && !member.type().is(Kind.OPTIONAL) // The initial value is null, and not an empty optional.
        && Objects.equals(value, member.initialOrZero())
        && (value == null || EMPTY_VALUES.contains(value));
  }

  private @Nullable Object value(@Nullable Object value, ValueType from, ValueType to) {
    if (!from.source().equals(to.source())) {
      rules.add(Rule.CONVERSION);
    }
    if (isRaft && from.is(Kind.OPTIONAL) != to.is(Kind.OPTIONAL)) {
      mayFail = true;
      if (from instanceof Container source && to instanceof Container target) {
        return optionalAsList(value, source, target);
      }
    }
    if (value == null) {
      return to.zero() == null ? null : fail(Rule.NULL);
    }
    if (from instanceof Container(Kind kind, ValueType content) && kind == Kind.OPTIONAL) {
      return value(value, content, to instanceof Container c && c.is(kind) ? c.element() : to);
    }
    return switch (to) {
      case Container target when target.is(Kind.OPTIONAL) -> value(value, from, target.element());
      case Container target ->
          from instanceof Container source
              ? elements(value, source, target)
              : fail(Rule.OTHER_TYPE);
      case Struct struct ->
          value instanceof Instance instance ? object(instance, struct) : fail(Rule.OTHER_TYPE);
      case Sealed sealed ->
          value instanceof Instance instance ? subtype(instance, sealed) : fail(Rule.OTHER_TYPE);
      case Scalar _, Enumeration _ ->
          from instanceof Scalar || from instanceof Enumeration
              ? scalar(value, from, to)
              : fail(Rule.OTHER_TYPE);
    };
  }

  private @Nullable Object optionalAsList(@Nullable Object value, Container from, Container to) {
    if (from.is(Kind.OPTIONAL)) {
      return elements(value == null ? List.of() : List.of(value), from, to);
    }
    List<?> all = value == null ? List.of() : (List<?>) value;
    if (all.size() > 1) {
      return fail(Rule.LOST_ELEMENTS);
    }
    return all.isEmpty() ? null : value(all.getFirst(), from.element(), to.element());
  }

  private @Nullable Object elements(Object value, Container from, Container to) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
      map.forEach((key, each) -> entries.put(key, value(each, from.element(), to.element())));
      return entries;
    }
    List<?> stored = (List<?>) value;
    List<@Nullable Object> read = new ArrayList<>();
    stored.forEach(each -> read.add(value(each, from.element(), to.element())));
    boolean losesElements = to.is(Kind.SET) && new HashSet<>(stored).size() < stored.size();
    return losesElements ? fail(Rule.LOST_ELEMENTS) : read;
  }

  private @Nullable Object subtype(Instance written, Sealed reader) {
    for (Struct subtype : reader.subtypes()) {
      if (subtype.source().equals(written.type().source())) {
        return object(written, subtype);
      }
    }
    return fail(Rule.UNKNOWN_NAME);
  }

  private @Nullable Object scalar(Object value, ValueType from, ValueType to) {
    // Other programs write numbers as text, so JSON converts between the two if nothing is lost.
    if (!isRaft && to == Scalar.STRING) {
      return value.toString();
    }
    if (!isRaft && value instanceof String text && to instanceof Scalar target) {
      if (target.isNumber() && text.matches("-?(0|[1-9]\\d*)(\\.\\d+)?")) {
        return number(new BigDecimal(text), target);
      } else if (target == Scalar.BOOLEAN && text.matches("true|false")) {
        return Boolean.valueOf(text);
      }
    }
    if (value instanceof Boolean || to == Scalar.BOOLEAN) {
      return from == to ? value : fail(Rule.OTHER_TYPE);
    }
    if (to instanceof Scalar target && target.isNumber()) {
      return value instanceof Number number
          ? number(decimal(number), target)
          : fail(Rule.OTHER_TYPE);
    }
    return value instanceof Number ? fail(Rule.OTHER_TYPE) : text(value.toString(), to);
  }

  private @Nullable Object text(String text, ValueType to) {
    if (to instanceof Enumeration enumeration) {
      return enumeration.constants().contains(text) ? text : fail(Rule.UNKNOWN_NAME);
    }
    try {
      if (to == Scalar.UUID) {
        return UUID.fromString(text);
      }
      return to == Scalar.INSTANT ? Instant.parse(text) : text;
    } catch (IllegalArgumentException | DateTimeParseException e) {
      return fail(Rule.INEXACT);
    }
  }

  /** A floating-point number stands for the decimal that it is written as. */
  private BigDecimal decimal(Number number) {
    return isRaft && number instanceof Float
        ? BigDecimal.valueOf(number.doubleValue())
        : new BigDecimal(number.toString());
  }

  private @Nullable Object number(BigDecimal stored, Scalar to) {
    Number converted =
        switch (to) {
          case SHORT -> stored.shortValue();
          case INT, BOXED_INT -> stored.intValue();
          case LONG, BOXED_LONG -> stored.longValue();
          case FLOAT -> stored.floatValue();
          case DOUBLE, BOXED_DOUBLE -> stored.doubleValue();
          default -> stored;
        };
    return decimal(converted).compareTo(stored) == 0 ? converted : fail(Rule.INEXACT);
  }
}
