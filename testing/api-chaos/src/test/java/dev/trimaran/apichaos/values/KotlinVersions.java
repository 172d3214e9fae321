package dev.trimaran.apichaos.values;

import static dev.trimaran.apichaos.values.ValueType.Scalar.BOOLEAN;
import static dev.trimaran.apichaos.values.ValueType.Scalar.BOXED_INT;
import static dev.trimaran.apichaos.values.ValueType.Scalar.DOUBLE;
import static dev.trimaran.apichaos.values.ValueType.Scalar.INSTANT;
import static dev.trimaran.apichaos.values.ValueType.Scalar.INT;
import static dev.trimaran.apichaos.values.ValueType.Scalar.LONG;
import static dev.trimaran.apichaos.values.ValueType.Scalar.STRING;

import dev.trimaran.apichaos.values.ValueType.Container;
import dev.trimaran.apichaos.values.ValueType.Enumeration;
import dev.trimaran.apichaos.values.ValueType.Kind;
import dev.trimaran.apichaos.values.ValueType.Member;
import dev.trimaran.apichaos.values.ValueType.Sealed;
import dev.trimaran.apichaos.values.ValueType.Shape;
import dev.trimaran.apichaos.values.ValueType.Struct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the classes in {@code Versions.kt}. Any two versions of one family form a pair. */
final class KotlinVersions {
  private static final Member NAME = required("name", STRING);
  private static final Member CENTS = required("cents", LONG);
  private static final Member OWNER = field("owner", STRING, "");

  private static final List<Version> IMMUTABLE =
      List.of(
          version("Plain", NAME, CENTS),
          version("Reordered", CENTS, NAME),
          version("Renamed", NAME, required("total", LONG)),
          version("Aliased", NAME, new Member("amount", LONG, null, "cents", false)),
          version("Narrowed", NAME, required("cents", INT)),
          version("Fractional", NAME, required("cents", DOUBLE)),
          version("Nullable", NAME, new Member("cents", BOXED_INT, null, null, true)),
          version("Timed", NAME, required("cents", INSTANT)),
          version("Required", NAME, CENTS, required("city", STRING)),
          version(
              "Defaults",
              NAME,
              CENTS,
              field("seats", INT, 1),
              field("isActive", BOOLEAN, true),
              field("tags", new Container(Kind.LIST, STRING), List.of("new")),
              new Member("note", STRING, null, null, true)),
          version(
              "Dropped",
              new Struct(
                  "Root",
                  Shape.KOTLIN,
                  List.of(NAME, field("rank", INT, 3)),
                  List.of("cents"),
                  false,
                  false)),
          version(
              "Computed",
              new Struct("Root", Shape.KOTLIN, List.of(NAME, CENTS), List.of(), false, true)));

  private static final List<Version> MUTABLE =
      List.of(
          version("Bean", OWNER, field("count", INT, 0)),
          version("GrownBean", OWNER, field("count", LONG, 0L), field("limit", INT, 100)),
          version("RenamedBean", OWNER, field("size", INT, 0)));

  private static final List<Version> NESTED =
      List.of(
          order("Order", List.of("OPEN", "PAID"), card(CENTS)),
          order(
              "GrownOrder",
              List.of("OPEN", "HELD", "PAID"),
              card(CENTS, field("fee", INT, 5)),
              new Struct("Cash", Shape.KOTLIN, List.of(NAME))),
          order("RenamedOrder", List.of("OPEN", "PAID"), card(required("total", LONG))));

  private KotlinVersions() {}

  static Version.Pair pair(long seed, Samples samples) {
    List<Version> family = samples.pick(List.of(IMMUTABLE, IMMUTABLE, IMMUTABLE, MUTABLE, NESTED));
    Version before = samples.pick(family);
    Version after = samples.pick(family.stream().filter(each -> !each.equals(before)).toList());
    return new Version.Pair(
        seed, before, after, List.of(before.holder() + " to " + after.holder()));
  }

  private static Member required(String name, ValueType type) {
    return field(name, type, null);
  }

  private static Member field(String name, ValueType type, @Nullable Object initial) {
    return new Member(name, type, initial, null, false);
  }

  private static Struct card(Member... members) {
    return new Struct("Card", Shape.KOTLIN, List.of(members));
  }

  private static Version order(String holder, List<String> constants, Struct... payments) {
    return version(
        holder,
        required("status", new Enumeration("Status", constants)),
        required("payments", new Container(Kind.LIST, new Sealed("Payment", List.of(payments)))));
  }

  private static Version version(String holder, Member... members) {
    return version(holder, new Struct("Root", Shape.KOTLIN, List.of(members)));
  }

  private static Version version(String holder, Struct root) {
    return new Version(holder, root, true);
  }
}
