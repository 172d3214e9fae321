package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;
import static java.util.function.Predicate.not;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.util.ClassUtils;

/**
 * How a class computes and stores hash codes.
 *
 * <p>The answer comes from the class's code. An experiment cannot distinguish a stored hash code
 * from an ID, and the {@code hashCode} of an entity may follow a cycle or a lazy association.
 */
final class HashUse {
  private static final String EQUALS = "equals(Ljava/lang/Object;)Z";
  private static final String TO_STRING = "toString()Ljava/lang/String;";
  private static final Set<Class<?>> NUMBERS =
      Set.of(int.class, Integer.class, long.class, Long.class);
  private static final PerClass<HashUse> ALL = new PerClass<>(HashUse::new);

  /** Whether the class inherits the identity hash code. */
  final boolean isIdentity;

  /** The fields that {@code hashCode} reads. */
  final List<Field> hashed;

  /** The fields that {@code equals} reads. */
  final List<Field> compared;

  /** The fields that {@code hashCode} fills on demand, so that a copy can omit them. */
  final List<Field> lazy;

  /** Whether an object stores hash codes, or a layout based on them, that a copy cannot omit. */
  final boolean storesHashes;

  /** The fields from which the stored hash codes may have been computed. */
  final List<Field> sources;

  /** Whether a class or a static object may contribute to the hash codes. */
  final boolean usesStatics;

  private final List<Field> fields;

  static HashUse of(Class<?> type) {
    return ALL.get(type);
  }

  private HashUse(Class<?> type) {
    var code = new ClassCode(type);
    ClassCode.Effects hashCode = code.effectsOf(ClassCode.HASH_CODE);
    ClassCode.Effects elsewhere = hashingElsewhere(code);
    fields = ClassFields.of(type).isAccessible() ? ClassFields.of(type).all() : List.of();
    Class<?> declaring = ClassUtils.getMethod(type, "hashCode").getDeclaringClass();
    isIdentity = declaring == Object.class || declaring == Enum.class;
    usesStatics = hashCode.usesStatics || elsewhere.usesStatics;

    // A method that reads no field itself may pass the object to a helper that reads them all.
    boolean isUnknown = hashCode.calls.isEmpty() && !ClassFields.isJdk(declaring);
    boolean delegates = hashCode.reads.isEmpty() && hashCode.hashes && !hashCode.usesStatics;
    hashed = isUnknown || delegates ? fields : named(hashCode.reads);
    List<Field> readByEquals = named(code.effectsOf(EQUALS).reads);
    boolean hasEquals = ClassFields.overridesEquals(type);
    compared = readByEquals.isEmpty() && hasEquals ? fields : readByEquals;

    List<String> memoizers = hashCode.calls.stream().filter(name -> memoizes(code, name)).toList();
    lazy = omittable(code, memoizers);
    List<Field> inputs = named(hashCode.reads).stream().filter(not(lazy::contains)).toList();
    List<Field> numbers = inputs.stream().filter(HashUse::isNumber).toList();
    boolean storesOwn = !memoizers.isEmpty() && lazy.isEmpty();
    boolean isContainer = Tables.isContainer(type);
    if (isUnknown) {
      storesOwn = fields.stream().anyMatch(HashUse::looksLikeHash);
    } else if (isContainer) {
      storesOwn |= !numbers.isEmpty() && numbers.equals(inputs);
    } else if (hasEquals && !compared.containsAll(inputs)) {
      storesOwn = true; // Equal objects have equal hash codes, so the extra input is derived.
    } else if (!numbers.isEmpty() && !hashed.containsAll(compared)) {
      // The number is either an ID, or a hash code that equals compares as a shortcut.
      storesOwn |=
          elsewhere.hashes
              || numbers.stream().anyMatch(HashUse::looksLikeHash)
              || Singletons.nestedClasses(type).stream()
                  .anyMatch(builder -> hashingElsewhere(new ClassCode(builder)).hashes);
    }
    ClassCode.Effects hooks = Hooks.effectsIn(code);
    boolean isRecomputed =
        hooks.hashes && !inputs.isEmpty() && named(hooks.writes).containsAll(inputs);
    storesHashes = !isRecomputed && (storesOwn || (elsewhere.hashes && !isContainer));
    sources = storesOwn && hasEquals ? compared : fields;
  }

  /** Returns the effects of the methods that could store a hash code, or look one up. */
  private static ClassCode.Effects hashingElsewhere(ClassCode code) {
    Set<String> exempt =
        code.effectsOf(ClassCode.HASH_CODE, EQUALS, TO_STRING, "<clinit>()V").calls;
    return code.effectsOf(
        code.methods.keySet().stream()
            .filter(name -> {
              ClassCode.Effects method = code.effectsOf(name);
              boolean isGetter =
                  name.contains("()") && !name.endsWith("V") && method.writes.isEmpty();
              boolean isPart = exempt.contains(name) || name.startsWith("lambda$");
              return method.hashes && !isGetter && !isPart;
            })
            .toArray(String[]::new));
  }

  /** Returns whether a method that runs as part of {@code hashCode} stores the result. */
  private boolean memoizes(ClassCode code, String method) {
    return (ClassCode.mentionsHash(method.substring(0, method.indexOf('(')))
            || code.effectsOf(method).hashes)
        && named(requireNonNull(code.methods.get(method)).fills).stream()
            .anyMatch(HashUse::isNumber);
  }

  /** Returns the memoized number and its flags, if they are 0 until {@code hashCode} runs. */
  private List<Field> omittable(ClassCode code, List<String> memoizers) {
    Set<String> written = new HashSet<>();
    Set<String> filledElsewhere = new HashSet<>();
    code.methods.forEach((name, method) -> {
      // A method with parameters may be a setter that other code calls too.
      if (!memoizers.contains(name) || !name.contains("()")) {
        filledElsewhere.addAll(method.fills);
      }
      if (memoizers.contains(name)) {
        written.addAll(method.writes);
      }
    });
    List<Field> memo = named(written);
    boolean isOneNumber =
        memo.stream().filter(field -> field.getType() != boolean.class).count() == 1;
    return isOneNumber && Collections.disjoint(written, filledElsewhere) ? memo : List.of();
  }

  private List<Field> named(Set<String> names) {
    return fields.stream().filter(field -> names.contains(field.getName())).toList();
  }

  private static boolean isNumber(Field field) {
    return NUMBERS.contains(field.getType());
  }

  private static boolean looksLikeHash(Field field) {
    return isNumber(field) && (ClassCode.mentionsHash(field.getName()) || Hooks.isTransient(field));
  }
}
