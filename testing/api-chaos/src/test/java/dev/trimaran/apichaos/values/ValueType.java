package dev.trimaran.apichaos.values;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The description of a declared type. Its values are descriptions too: a scalar stands for itself,
 * an enum constant is its name, a list or a set is a list, an optional is its content or null, and
 * an object is an {@link Instance}.
 */
sealed interface ValueType {
  /** Returns the type as Java source code. */
  String source();

  /** Returns this type and all types that it contains. */
  default Stream<ValueType> parts() {
    Stream<? extends ValueType> children =
        switch (this) {
          case Scalar _, Enumeration _ -> Stream.empty();
          case Container container -> Stream.of(container.element());
          case Struct struct -> struct.members().stream().map(Member::type);
          case Sealed sealed -> sealed.subtypes().stream();
        };
    return Stream.concat(Stream.of(this), children.flatMap(ValueType::parts));
  }

  default boolean is(Kind kind) {
    return this instanceof Container container && container.kind() == kind;
  }

  /** Returns the value of a field that nothing has assigned, which only a primitive has. */
  default @Nullable Object zero() {
    return switch (this) {
      case Scalar.BOOLEAN -> false;
      case Scalar.SHORT -> (short) 0;
      case Scalar.INT -> 0;
      case Scalar.LONG -> 0L;
      case Scalar.FLOAT -> 0f;
      case Scalar.DOUBLE -> 0d;
      default -> null;
    };
  }

  enum Scalar implements ValueType {
    BOOLEAN("boolean"),
    SHORT("short"),
    INT("int"),
    LONG("long"),
    FLOAT("float"),
    DOUBLE("double"),
    BOXED_INT("Integer"),
    BOXED_LONG("Long"),
    BOXED_DOUBLE("Double"),
    DECIMAL("BigDecimal"),
    STRING("String"),
    UUID("UUID"),
    INSTANT("Instant");

    private final String source;

    Scalar(String source) {
      this.source = source;
    }

    @Override
    public String source() {
      return source;
    }

    boolean isNumber() {
      return compareTo(SHORT) >= 0 && compareTo(DECIMAL) <= 0;
    }
  }

  record Enumeration(String source, List<String> constants) implements ValueType {}

  enum Kind {
    LIST,
    SET,
    OPTIONAL,
    /** A map whose keys are strings. */
    MAP
  }

  /** The element is not itself a container. */
  record Container(Kind kind, ValueType element) implements ValueType {
    @Override
    public String source() {
      return switch (kind) {
            case LIST -> "List<";
            case SET -> "Set<";
            case OPTIONAL -> "Optional<";
            case MAP -> "Map<String, ";
          }
          + element.source()
          + ">";
    }
  }

  record Sealed(String source, List<Struct> subtypes) implements ValueType {}

  /** The kind of a class, mostly by its Lombok annotations. */
  enum Shape {
    RECORD,
    /** {@code @Data}. */
    DATA,
    /** {@code @Data @NoArgsConstructor @AllArgsConstructor}. */
    DATA_ALL_ARGS,
    /** Like {@link #DATA_ALL_ARGS}, with {@code @Builder} and {@code @Builder.Default}. */
    DATA_BUILDER,
    /** {@code @Value}, with {@code @NonFinal} on each field that has an initializer. */
    VALUE,
    /** {@code @Value @Builder}, with {@code @Builder.Default}. */
    VALUE_BUILDER,
    KOTLIN;

    boolean isMutable() {
      return this == DATA || this == DATA_ALL_ARGS || this == DATA_BUILDER;
    }

    boolean hasBuilder() {
      return this == DATA_BUILDER || this == VALUE_BUILDER;
    }
  }

  /**
   * A record or a class, with at least one member.
   *
   * @param dropped the names in its {@code @JsonIgnoreProperties}
   * @param ignoresUnknown whether that annotation has {@code ignoreUnknown = true}
   * @param hasComputedGetter whether it has a getter without a field
   */
  record Struct(
      String source,
      Shape shape,
      List<Member> members,
      List<String> dropped,
      boolean ignoresUnknown,
      boolean hasComputedGetter)
      implements ValueType {

    Struct(String name, Shape shape, List<Member> members) {
      this(name, shape, members, List.of(), false, false);
    }

    Struct with(List<Member> changed) {
      return new Struct(source, shape, changed, dropped, ignoresUnknown, hasComputedGetter);
    }
  }

  /**
   * A field or a component.
   *
   * @param initial the value of its initializer or declared default, if it has one
   * @param alias the name in its {@code @JsonAlias}
   */
  record Member(
      String name,
      ValueType type,
      @Nullable Object initial,
      @Nullable String alias,
      boolean isNullable) {

    Member(String name, ValueType type, @Nullable Object initial, @Nullable String alias) {
      this(name, type, initial, alias, type.zero() == null);
    }

    /** Returns the field's value in a new object. */
    @Nullable Object initialOrZero() {
      return initial != null ? initial : type.zero();
    }
  }

  /** The values are in the order of the type's members. */
  record Instance(Struct type, Map<String, @Nullable Object> values) {}
}
