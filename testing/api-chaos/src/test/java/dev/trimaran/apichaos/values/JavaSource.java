package dev.trimaran.apichaos.values;

import static java.util.stream.Collectors.joining;

import dev.trimaran.apichaos.values.ValueType.Container;
import dev.trimaran.apichaos.values.ValueType.Enumeration;
import dev.trimaran.apichaos.values.ValueType.Member;
import dev.trimaran.apichaos.values.ValueType.Scalar;
import dev.trimaran.apichaos.values.ValueType.Sealed;
import dev.trimaran.apichaos.values.ValueType.Shape;
import dev.trimaran.apichaos.values.ValueType.Struct;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source code of a version, with the members that Lombok would generate. All classes are final,
 * because typed Raft requires that.
 */
final class JavaSource {
  static final String IMPORTS =
      """
      import com.fasterxml.jackson.annotation.*;
      import dev.trimaran.raft.typed.TypedMachine;
      import java.math.*; import java.time.*; import java.util.*;
      """;

  private static final String MACHINE =
      """
      public static final class Machine implements TypedMachine<Root, Boolean> {
        public Root last;
        public Boolean apply(Root command) { last = command; return true; }
      }
      """;

  /**
   * In a template, these stand for a member's name, its name in accessors, its type and its getter.
   */
  private static final Pattern PLACEHOLDER = Pattern.compile("#(name|Name|Type|getter)");

  private JavaSource() {}

  static String of(Version version, boolean withMachine) {
    Map<ValueType, String> parents = new HashMap<>();
    var source = new StringBuilder("class " + version.holder() + " {\n");
    for (ValueType type : version.root().parts().toList()) {
      switch (type) {
        case Scalar _, Container _ -> {}
        case Enumeration(String name, List<String> constants) ->
            source.append("public enum %s { %s }\n".formatted(name, String.join(", ", constants)));
        case Sealed(String name, List<Struct> subtypes) -> {
          source.append("public sealed interface %s {}\n".formatted(name));
          subtypes.forEach(subtype -> parents.put(subtype, " implements " + name));
        }
        case Struct struct -> source.append(declaration(struct, parents.getOrDefault(struct, "")));
      }
    }
    return source + (withMachine ? MACHINE : "") + "}\n";
  }

  private static String declaration(Struct struct, String parent) {
    var source = new StringBuilder();
    if (struct.ignoresUnknown() || !struct.dropped().isEmpty()) {
      source.append(
          "@JsonIgnoreProperties(value = {%s}, ignoreUnknown = %s)\n"
              .formatted(literals(struct.dropped()), struct.ignoresUnknown()));
    }
    if (struct.shape() == Shape.RECORD) {
      String components =
          struct.members().stream()
              .map(member -> alias(member) + fill("#Type #name", member))
              .collect(joining(", "));
      source.append("public record %s(%s)%s {\n".formatted(struct.source(), components, parent));
    } else {
      source.append("public static final class %s%s {\n".formatted(struct.source(), parent));
      struct.members().forEach(member -> source.append(field(struct.shape(), member)));
      source.append(constructors(struct)).append(methods(struct));
      source.append(struct.shape().hasBuilder() ? builder(struct) : "");
    }
    return source
        + (struct.hasComputedGetter() ? "  public int getTotal() { return 42; }\n" : "")
        + "}\n";
  }

  private static String alias(Member member) {
    return member.alias() == null ? "" : "@JsonAlias(" + literal(member.alias()) + ") ";
  }

  private static String field(Shape shape, Member member) {
    Object initial = member.initial();
    boolean isFinal = !shape.isMutable() && (initial == null || shape.hasBuilder());
    String field =
        "  "
            + alias(member)
            + fill(isFinal ? "private final #Type #name" : "private #Type #name", member);
    if (initial == null) {
      return field + ";\n";
    }
    return shape.hasBuilder()
        ? field
            + fill(";\n  private static #Type $default$#name() { return %s; }\n", member)
                .formatted(literal(initial))
        : field + " = " + literal(initial) + ";\n";
  }

  private static String constructors(Struct struct) {
    Shape shape = struct.shape();
    String source = "";
    if (shape.isMutable()) {
      String defaults =
          shape.hasBuilder()
              ? each(withDefaults(struct), "this.#name = $default$#name();", " ")
              : "";
      source += "  public %s() { %s }\n".formatted(struct.source(), defaults);
    }
    if (shape != Shape.DATA) {
      source +=
          "  %s%s(%s) { %s }\n"
              .formatted(
                  shape == Shape.VALUE_BUILDER ? "" : "public ",
                  struct.source(),
                  each(struct.members(), "#Type #name", ", "),
                  each(struct.members(), "this.#name = #name;", " "));
    }
    return source;
  }

  private static String methods(Struct struct) {
    List<Member> members = struct.members();
    String setter = "  public void set#Name(#Type #name) { this.#name = #name; }\n";
    return each(members, "  public #Type #getter() { return this.#name; }\n", "")
        + (struct.shape().isMutable() ? each(members, setter, "") : "")
        + "  public boolean equals(Object o) { return o instanceof %s other && %s; }\n"
            .formatted(struct.source(), each(members, "Objects.equals(#name, other.#name)", " && "))
        + "  public int hashCode() { return Objects.hash(%s); }\n"
            .formatted(each(members, "#name", ", "));
  }

  private static String builder(Struct struct) {
    String name = struct.source() + "Builder";
    var source = new StringBuilder();
    source.append("  public static %1$s builder() { return new %1$s(); }\n".formatted(name));
    source.append("  public static class %1$s {\n    %1$s() {}\n".formatted(name));
    String plain = "private #Type #name; public %s #name(#Type #name) { this.#name = #name;";
    String withDefault =
        "private #Type #name$value; private boolean #name$set;"
            + " public %s #name(#Type #name) { #name$value = #name; #name$set = true;";
    for (Member member : struct.members()) {
      String setter = fill(member.initial() == null ? plain : withDefault, member).formatted(name);
      source.append("    ").append(setter).append(" return this; }\n");
    }
    String arguments =
        struct.members().stream()
            .map(member ->
                fill(
                    member.initial() == null
                        ? "#name"
                        : "#name$set ? #name$value : $default$#name()",
                    member))
            .collect(joining(", "));
    return source
        + "    public %1$s build() { return new %1$s(%2$s); }\n  }\n"
            .formatted(struct.source(), arguments);
  }

  private static List<Member> withDefaults(Struct struct) {
    return struct.members().stream().filter(member -> member.initial() != null).toList();
  }

  private static String each(List<Member> members, String template, String separator) {
    return members.stream().map(member -> fill(template, member)).collect(joining(separator));
  }

  private static String fill(String template, Member member) {
    String capitalized =
        Character.toUpperCase(member.name().charAt(0)) + member.name().substring(1);
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                switch (found.group(1)) {
                  case "name" -> member.name();
                  case "Name" -> capitalized;
                  case "Type" -> member.type().source();
                  default -> (member.type() == Scalar.BOOLEAN ? "is" : "get") + capitalized;
                }));
  }

  private static String literals(List<?> values) {
    return values.stream().map(JavaSource::literal).collect(joining(", "));
  }

  private static String literal(Object value) {
    return switch (value) {
      case String text -> '"' + text + '"';
      case Long number -> number + "L";
      case Float number -> number + "f";
      case BigDecimal number -> "new BigDecimal(\"" + number + "\")";
      case UUID id -> "UUID.fromString(\"" + id + "\")";
      case Instant time -> "Instant.parse(\"" + time + "\")";
      case List<?> list -> "new ArrayList<String>(List.<String>of(" + literals(list) + "))";
      default -> value.toString();
    };
  }
}
