package dev.trimaran.base.reflect;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares a value with the copy that was decoded from its bytes.
 *
 * <p>The application's classes are compared field by field, because many have no {@code equals}, or
 * one that compares only an ID. A collection may come back as another implementation of its
 * interface, but the order of a sorted or linked collection counts.
 */
public final class Comparison {
  /** A decision of the {@link Rules} about two objects. */
  public enum Verdict {
    SAME,
    DIFFERENT,
    UNDECIDED
  }

  /** The exceptions that one encoding makes. */
  public interface Rules {
    /** Ignores only transient fields. */
    Rules DEFAULT = new Rules() {};

    /** Returns whether a field of the written object may differ. */
    default boolean ignores(Object owner, Field field) {
      return Modifier.isTransient(field.getModifiers());
    }

    /** Like {@link #ignores(Object, Field)}, for a rule that also depends on the copy. */
    default boolean ignores(Object written, Object read, Field field) {
      return ignores(written, field);
    }

    /** Returns the object to compare in place of a proxy or a wrapper. */
    default Object unwrap(Object value) {
      return value;
    }

    /** Decides about two objects before their content is compared. */
    default Verdict judge(@Nullable Object written, @Nullable Object read) {
      return Verdict.UNDECIDED;
    }
  }

  private record Pair(Object written, Object read) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Pair pair && pair.written == written && pair.read == read;
    }

    @Override
    public int hashCode() {
      return 31 * System.identityHashCode(written) + System.identityHashCode(read);
    }
  }

  private final Rules rules;

  /**
   * The pairs that are equal or still being compared. Assuming that they are equal ends a cycle.
   */
  private final SequencedSet<Pair> assumed = new LinkedHashSet<>();

  private Comparison(Rules rules) {
    this.rules = rules;
  }

  /** Returns the first difference, or null if there is none. */
  public static @Nullable Difference between(
      @Nullable Object written, @Nullable Object read, Rules rules) {
    Difference found = new Comparison(rules).compare(written, read);
    return found == null ? null : found.inside(rootName(written));
  }

  /** Returns the start of the paths in a value. */
  public static String rootName(@Nullable Object value) {
    return value == null
            || ClassFields.isJdk(value.getClass())
            || value.getClass().isAnonymousClass()
        ? "value"
        : value.getClass().getSimpleName();
  }

  private @Nullable Difference compare(@Nullable Object original, @Nullable Object copy) {
    if (original == copy || (original instanceof String && original.equals(copy))) {
      return null;
    }
    Object written = original == null ? null : rules.unwrap(original);
    Object read = copy == null ? null : rules.unwrap(copy);
    Verdict verdict = rules.judge(written, read);
    if (verdict != Verdict.UNDECIDED || written == null || read == null) {
      return unless(verdict == Verdict.SAME, written, read);
    }
    if (isEqualScalar(written, read)) {
      return null;
    }
    int before = assumed.size();
    Difference found = assumed.add(new Pair(written, read)) ? content(written, read) : null;
    while (found != null && assumed.size() > before) {
      assumed.removeLast();
    }
    return found;
  }

  /** The JDK's numbers, times and similar values cannot be part of a cycle, so need no pair. */
  private static boolean isEqualScalar(Object written, Object read) {
    return written.getClass() == read.getClass()
        && ClassFields.isJdk(written.getClass())
        && written instanceof Comparable
        && written.equals(read);
  }

  private static @Nullable Difference unless(
      boolean isSame, @Nullable Object written, @Nullable Object read) {
    return isSame ? null : new Difference("", written, read);
  }

  private @Nullable Difference content(Object written, Object read) {
    Class<?> type = written.getClass();
    if (written instanceof Map || written instanceof Collection) {
      // An application's subclass of a collection can have fields besides its elements.
      boolean isSubclass =
          type == read.getClass() && ClassFields.of(type).isAccessible() && extendsContainer(type);
      Difference found = isSubclass ? fields(written, read) : null;
      return found != null ? found : elements(written, read);
    }
    if (written instanceof Map.Entry<?, ?> first
        && read instanceof Map.Entry<?, ?> second
        && (ClassFields.isJdk(type) || type != read.getClass())) {
      Difference found = compare(first.getKey(), second.getKey());
      return found != null ? found : compare(first.getValue(), second.getValue());
    }
    if (type != read.getClass() || written instanceof Enum) {
      return new Difference("", written, read);
    }
    return switch (written) {
      case Optional<?> first -> compare(first.orElse(null), ((Optional<?>) read).orElse(null));
      case AtomicReference<?> first -> compare(first.get(), ((AtomicReference<?>) read).get());
      case Object[] first -> elements(Arrays.asList(first), Arrays.asList((Object[]) read));
      case Object first when type.isArray() -> unless(Objects.deepEquals(first, read), first, read);
      default -> object(written, read);
    };
  }

  private static boolean extendsContainer(Class<?> type) {
    Class<?> base = ClassFields.of(type).jdkBase();
    return base != Object.class && !Modifier.isAbstract(base.getModifiers());
  }

  private @Nullable Difference object(Object written, Object read) {
    ClassFields fields = ClassFields.of(written.getClass());
    Difference found = fields.isAccessible() ? fields(written, read) : null;
    Class<?> base = fields.jdkBase();
    boolean isComplete =
        fields.isAccessible()
            && (base == Object.class || base == Record.class || base == Number.class);
    return found != null || isComplete ? found : unless(looksEqual(written, read), written, read);
  }

  /** Compares two objects of one class whose fields cannot be read. */
  private static boolean looksEqual(Object written, Object read) {
    if (written instanceof Pattern pattern && pattern.flags() != ((Pattern) read).flags()) {
      return false;
    }
    if (written instanceof URL) { // URL.equals resolves host names.
      return written.toString().equals(read.toString());
    }
    return written.equals(read)
        || (!ClassFields.overridesEquals(written.getClass())
            && written.toString().equals(read.toString()));
  }

  private @Nullable Difference fields(Object written, Object read) {
    for (Field field : ClassFields.of(written.getClass()).all()) {
      if (!rules.ignores(written, read, field)) {
        Difference found = compare(ClassFields.get(field, written), ClassFields.get(field, read));
        if (found != null) {
          return found.inside("." + field.getName());
        }
      }
    }
    return null;
  }

  private @Nullable Difference elements(Object written, Object read) {
    boolean isSameKind =
        written instanceof Map
            ? read instanceof Map
            : read instanceof Collection && (written instanceof Set) == (read instanceof Set);
    if (!isSameKind) {
      return new Difference("", written, read);
    }
    List<Element> first = Element.allOf(written);
    List<Element> second = Element.allOf(read);
    if (first.size() != second.size()) {
      return new Difference("", written, read);
    }
    for (int i = 0; i < first.size(); i++) {
      Difference found = compare(first.get(i).key, second.get(i).key);
      if (found != null && (written instanceof Set || written instanceof Map)) {
        Difference unmatched =
            inAnyOrder(first.subList(i, first.size()), second.subList(i, first.size()));
        return unmatched != null
            ? unmatched
            : unless(!Containers.isOrdered(written), written, read);
      }
      found = found != null ? found : compare(first.get(i).value, second.get(i).value);
      if (found != null) {
        return found.inside(first.get(i).step());
      }
    }
    return null;
  }

  /**
   * Pairs the elements by {@code equals}, and searches only for those that have no equal partner.
   */
  private @Nullable Difference inAnyOrder(List<Element> written, List<Element> read) {
    Map<@Nullable Object, Element> remaining = new LinkedHashMap<>();
    read.forEach(element -> remaining.put(element.key, element));
    for (Element element : written) {
      Element equal = remaining.get(element.key);
      Difference found = new Difference("", element.key, null);
      for (Element candidate : equal != null ? List.of(equal) : remaining.values()) {
        found = compare(element.key, candidate.key);
        found = found != null ? found : compare(element.value, candidate.value);
        if (found == null) {
          equal = candidate;
          break;
        }
      }
      if (found != null) {
        return found.inside(element.step());
      }
      remaining.remove(requireNonNull(equal).key);
    }
    return null;
  }

  /** An entry of a map, or an element of a collection as a key without a value. */
  private record Element(int index, @Nullable Object key, @Nullable Object value) {
    static List<Element> allOf(Object container) {
      List<Element> all = new ArrayList<>();
      if (container instanceof Map<?, ?> map) {
        map.forEach((key, value) -> all.add(new Element(all.size(), key, value)));
      } else {
        ((Collection<?>) container).forEach(key -> all.add(new Element(all.size(), key, null)));
      }
      return all;
    }

    String step() {
      return "[" + (value != null && key instanceof String ? key : index) + "]";
    }
  }
}
