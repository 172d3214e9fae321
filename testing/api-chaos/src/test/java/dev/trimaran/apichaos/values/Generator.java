package dev.trimaran.apichaos.values;

import dev.trimaran.apichaos.values.ValueType.Container;
import dev.trimaran.apichaos.values.ValueType.Enumeration;
import dev.trimaran.apichaos.values.ValueType.Kind;
import dev.trimaran.apichaos.values.ValueType.Member;
import dev.trimaran.apichaos.values.ValueType.Scalar;
import dev.trimaran.apichaos.values.ValueType.Sealed;
import dev.trimaran.apichaos.values.ValueType.Shape;
import dev.trimaran.apichaos.values.ValueType.Struct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates a class and a changed version of it. No name is used twice in a pair. */
final class Generator {
  private static final int MAX_DEPTH = 2;
  private static final List<Scalar> SCALARS = List.of(Scalar.values());
  private static final List<Scalar> OBJECTS =
      SCALARS.stream().filter(type -> type.zero() == null).toList();
  private static final List<Shape> JAVA_SHAPES =
      Stream.concat(
              Stream.of(Shape.RECORD, Shape.RECORD),
              Stream.of(Shape.values()).filter(each -> each != Shape.KOTLIN))
          .toList();

  private enum Change {
    ADD,
    REMOVE,
    REPLACE,
    REPLACE_AND_DECLARE_DROPPED,
    RENAME,
    RENAME_WITH_ALIAS,
    RENAME_AND_IGNORE_UNKNOWN,
    RETYPE,
    REORDER,
    ADD_GETTER
  }

  /** Each group is equally likely. Adding and retyping have the most outcomes. */
  private static final List<List<Change>> CHANGES =
      List.of(List.of(Change.ADD, Change.REMOVE), List.of(Change.RETYPE), List.of(Change.values()));

  private final SplittableRandom random;
  private final Samples samples;
  private final Shape shape;
  private final List<String> changes = new ArrayList<>();
  private int names;

  private Generator(long seed) {
    random = new SplittableRandom(seed);
    samples = new Samples(random);
    shape = samples.pick(JAVA_SHAPES);
  }

  static Version.Pair pair(long seed) {
    return new Generator(seed).generate(seed);
  }

  private Version.Pair generate(long seed) {
    if (samples.oneIn(15)) {
      return KotlinVersions.pair(seed, samples);
    }
    Struct before = struct("Root", 0);
    Struct after = before;
    for (int left = samples.oneIn(30) ? 0 : random.nextInt(1, 3); left > 0; left--) {
      after = change(after);
    }
    boolean hadNames = random.nextBoolean();
    boolean hasNames = samples.oneIn(10) ? !hadNames : hadNames;
    String suffix = Long.toUnsignedString(seed);
    return new Version.Pair(
        seed,
        new Version("Before" + suffix, before, hadNames),
        new Version("After" + suffix, after, hasNames),
        List.copyOf(changes));
  }

  private String name(String prefix) {
    names++;
    return prefix + names;
  }

  private Struct struct(String name, int depth) {
    Shape own = depth > 0 && samples.oneIn(3) ? Shape.RECORD : shape;
    List<Member> members =
        Stream.generate(() -> member(own, depth)).limit(random.nextInt(1, 5 - depth)).toList();
    return new Struct(name, own, members, List.of(), false, samples.oneIn(10));
  }

  private Member member(Shape owner, int depth) {
    ValueType type = samples.oneIn(4) ? container(depth) : single(SCALARS, depth);
    return new Member(name("field"), type, initial(owner, type), null);
  }

  private @Nullable Object initial(Shape owner, ValueType type) {
    boolean isSimple =
        type instanceof Scalar || type.equals(new Container(Kind.LIST, Scalar.STRING));
    return owner != Shape.RECORD && isSimple && !samples.oneIn(3) ? samples.of(type) : null;
  }

  /** A set has only scalars, because objects could become equal by losing a field. */
  private Container container(int depth) {
    Kind kind = samples.pick(List.of(Kind.LIST, Kind.LIST, Kind.SET, Kind.OPTIONAL, Kind.MAP));
    return new Container(kind, kind == Kind.SET ? samples.pick(OBJECTS) : single(OBJECTS, depth));
  }

  private ValueType single(List<Scalar> scalars, int depth) {
    return switch (random.nextInt(depth < MAX_DEPTH ? 0 : 3, 12)) {
      case 0, 1 -> struct(name("Part"), depth + 1);
      case 2 -> new Sealed(name("Choice"), List.of(subtype(), subtype()));
      case 3, 4 -> enumeration();
      default -> samples.pick(scalars);
    };
  }

  private Struct subtype() {
    return struct(name("Subtype"), MAX_DEPTH);
  }

  private Enumeration enumeration() {
    return new Enumeration(name("Status"), List.of("OPEN", name("CLOSED")));
  }

  private Struct change(Struct struct) {
    List<Member> members = new ArrayList<>(struct.members());
    int index = random.nextInt(members.size());
    Member old = members.get(index);
    boolean hasInside = old.type().parts().anyMatch(Generator::isDeclared);
    if (hasInside && !samples.oneIn(3)) {
      members.set(index, new Member(old.name(), changeInside(old.type()), null, old.alias()));
      return struct.with(members);
    }
    Change change = samples.pick(samples.pick(CHANGES));
    changes.add(change + " at " + struct.source() + "." + old.name());
    switch (change) {
      case ADD -> members.add(index, member(struct.shape(), 1));
      case REMOVE -> members.removeIf(each -> members.size() > 1 && each.equals(old));
      case REPLACE, REPLACE_AND_DECLARE_DROPPED -> members.set(index, member(struct.shape(), 1));
      case RENAME, RENAME_AND_IGNORE_UNKNOWN -> members.set(index, renamed(old, null));
      case RENAME_WITH_ALIAS -> members.set(index, renamed(old, old.name()));
      case RETYPE ->
          members.set(index, new Member(old.name(), retype(old.type()), null, old.alias()));
      case REORDER -> Collections.rotate(members, 1);
      case ADD_GETTER -> {}
    }
    List<String> dropped = new ArrayList<>(struct.dropped());
    if (change == Change.REPLACE_AND_DECLARE_DROPPED) {
      dropped.add(old.name());
    }
    return new Struct(
        struct.source(),
        struct.shape(),
        members,
        dropped,
        struct.ignoresUnknown() || change == Change.RENAME_AND_IGNORE_UNKNOWN,
        struct.hasComputedGetter() || change == Change.ADD_GETTER);
  }

  private static boolean isDeclared(ValueType type) {
    return !(type instanceof Scalar || type instanceof Container);
  }

  private Member renamed(Member old, @Nullable String alias) {
    return new Member(name("field"), old.type(), old.initial(), alias);
  }

  private ValueType changeInside(ValueType type) {
    return switch (type) {
      case Scalar scalar -> scalar;
      case Struct struct -> change(struct);
      case Container(Kind kind, ValueType element) -> new Container(kind, changeInside(element));
      case Enumeration(String name, List<String> constants) ->
          new Enumeration(name, edit(name, constants, () -> name("NEW"), _ -> name("RENAMED")));
      case Sealed(String name, List<Struct> subtypes) when random.nextBoolean() ->
          new Sealed(name, subtypes.stream().map(this::change).toList());
      case Sealed(String name, List<Struct> subtypes) ->
          new Sealed(name, edit(name, subtypes, this::subtype, this::renamed));
    };
  }

  private Struct renamed(Struct old) {
    return new Struct(name("Subtype"), old.shape(), old.members());
  }

  /** Adds, renames or moves a constant or a subtype. The other direction sees it removed. */
  private <T> List<T> edit(String owner, List<T> old, Supplier<T> added, UnaryOperator<T> renamed) {
    List<T> all = new ArrayList<>(old);
    Change change = samples.pick(List.of(Change.ADD, Change.RENAME, Change.REORDER));
    changes.add(change + " in " + owner);
    if (change == Change.ADD) {
      all.addFirst(added.get());
    } else if (change == Change.RENAME) {
      all.set(0, renamed.apply(all.getFirst()));
    } else {
      Collections.rotate(all, 1);
    }
    return all;
  }

  private ValueType retype(ValueType type) {
    return switch (type) {
      case Container(Kind kind, Scalar element) when kind != Kind.MAP && random.nextBoolean() ->
          new Container(
              kind == Kind.LIST
                  ? samples.pick(List.of(Kind.SET, Kind.SET, Kind.OPTIONAL))
                  : Kind.LIST,
              element);
      case Container(Kind kind, ValueType element) ->
          new Container(kind, element instanceof Sealed ? element : samples.pick(OBJECTS));
      case Sealed sealed -> new Container(Kind.LIST, sealed);
      case Scalar scalar when scalar.isNumber() && random.nextBoolean() ->
          samples.pick(SCALARS.stream().filter(Scalar::isNumber).toList());
      case Scalar _, Enumeration _, Struct _ ->
          switch (random.nextInt(10)) {
            case 0 -> enumeration();
            case 1 -> struct(name("Part"), MAX_DEPTH);
            case 2 ->
                new Container(
                    samples.pick(List.of(Kind.LIST, Kind.OPTIONAL)),
                    type.zero() == null ? type : Scalar.BOXED_LONG);
            case 3, 4 -> Scalar.STRING;
            default -> samples.pick(SCALARS);
          };
    };
  }
}
