package dev.trimaran.json;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Comparison.Verdict;
import dev.trimaran.base.reflect.Containers;
import dev.trimaran.base.reflect.Difference;
import dev.trimaran.json.JacksonChoices.Choice;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JsonNode;

/**
 * Compares a value with the copy that was read from its JSON. They must agree in every field that
 * is not transient, in the order and the comparator of each collection, and in which mutable parts
 * they share. Except in a state, a field may differ if the application has told Jackson to omit or
 * convert it.
 */
final class RoundTrip implements Comparison.Rules {

  private final Mappers mappers;

  /** Whether a collection in natural order must come back sorted, because code may add to it. */
  private final boolean keepsSorting;

  RoundTrip(Mappers mappers, boolean keepsSorting) {
    this.mappers = mappers;
    this.keepsSorting = keepsSorting;
  }

  /** Returns the first difference with its way forward, or null if there is none. */
  @Nullable ValueException difference(Object written, @Nullable Object read) {
    ValueException found = differenceInContent(written, read);
    if (found != null) {
      return found;
    }
    Parts original = Parts.of(written, this);
    if (original.sharedCount() == 0
        || original.sharedCount() <= Parts.of(read, this).sharedCount()) {
      return null;
    }
    return new ValueException(
        original.firstShared()
            + " is a mutable object that occurs twice, but would be read back as two objects",
        "use a copy or an immutable object, such as List.copyOf(list) or a record",
        null);
  }

  /** Like {@link #difference}, but ignores which parts are shared. */
  @Nullable ValueException differenceInContent(Object written, @Nullable Object read) {
    Difference found = Comparison.between(written, read, this);
    return found == null ? null : describe(found);
  }

  private ValueException describe(Difference found) {
    Object written = found.written();
    Object read = found.read();
    if (written != null && read != null && hasOtherSorting(written, read)) {
      return new ValueException(
          found.path() + " would be read back without its comparator or its sorting",
          Parts.comparatorOf(written) == null && isSorted(written)
              ? "declare it as a SortedSet or a SortedMap"
              : "copy it into a LinkedHashSet, a LinkedHashMap or a List, or sort it in the constructor",
          null);
    }
    if ((written instanceof Set && read instanceof Set)
        || (written instanceof Map && read instanceof Map)) {
      return new ValueException(
          found.toString(),
          "declare it as a Set or a Map, whose elements or keys stay distinct in JSON",
          null);
    }
    boolean isOtherClass = written != null && read != null && written.getClass() != read.getClass();
    return new ValueException(
        found.toString(),
        isOtherClass
            ? "give that component a more specific type, such as a record or a sealed interface"
            : "let its constructor, setter and Jackson annotations keep the value, or mark the field"
                + " transient if it need not be stored",
        null);
  }

  @Override
  public boolean ignores(Object owner, Field field) {
    return Modifier.isTransient(field.getModifiers())
        || (!mappers.isForStates
            && (JacksonChoices.of(owner.getClass(), field) == Choice.OMITTED_OR_CONVERTED
                || isExcludedByMapper(owner.getClass(), field)));
  }

  /** The application's mapper can exclude a field with a mix-in or a module. */
  private boolean isExcludedByMapper(Class<?> owner, Field field) {
    if (!mappers.isCustom() || KotlinClasses.isLazy(field)) {
      return false;
    }
    Collection<BeanProperty> stored = mappers.properties(Form.FIELDS, owner).values();
    return !stored.isEmpty() && stored.stream().noneMatch(each -> isAccessorOf(each, field));
  }

  private static boolean isAccessorOf(BeanProperty property, Field field) {
    return property.getMember() != null
        && (property.getMember().getName().equals(field.getName())
            || StoredFields.isGetterOf(field.getName(), property.getMember().getName())
            || property.getMember().getName().equalsIgnoreCase("is" + field.getName()));
  }

  @Override
  public boolean ignores(Object written, Object read, Field field) {
    Object original = ClassFields.get(field, written);
    Object copy = ClassFields.get(field, read);
    boolean isScalar = original instanceof String || field.getType().isPrimitive();
    if ((isScalar && Objects.equals(original, copy)) || ignores(written, field)) {
      return true;
    }
    if (KotlinClasses.isLazy(field)) { // It counts only if the written object has computed it.
      return Boolean.FALSE.equals(KotlinClasses.callLazy(field, written, "isInitialized"))
          || Comparison.between(
                  KotlinClasses.callLazy(field, written, "getValue"),
                  KotlinClasses.callLazy(field, read, "getValue"),
                  this)
              == null;
    }
    if (!Modifier.isFinal(field.getModifiers())
        && ObjectLayout.isZero(copy)
        && !ObjectLayout.isZero(original)) {
      fillCaches(mappers, read);
    }
    return !mappers.isForStates
        && JacksonChoices.of(written.getClass(), field) == Choice.OMITTED_IF_EMPTY
        && JacksonChoices.isEmpty(original)
        && JacksonChoices.isEmpty(copy);
  }

  /** Calls the methods that usually cache their results. Such a field need not be stored. */
  static void fillCaches(Mappers mappers, Object value) {
    try {
      var _ = value.hashCode();
      var _ = value.toString();
      for (BeanProperty property : mappers.properties(Form.PROPERTIES, value.getClass()).values()) {
        property.getMember().getValue(value);
      }
    } catch (RuntimeException e) {
      // The method needs a field that is missing, which the caller then finds.
    }
  }

  @Override
  public Verdict judge(@Nullable Object written, @Nullable Object read) {
    if (read instanceof JsonNode) { // A tree means the same whichever classes hold its numbers.
      boolean isTree = written == null || written instanceof JsonNode;
      return sameIf(isTree && String.valueOf(written).equals(read.toString()));
    } else if (written == null || read == null) {
      return sameIf(written == null && read instanceof Optional<?> optional && optional.isEmpty());
    } else if (written instanceof Collection || written instanceof Map) {
      return hasOtherSorting(written, read) ? Verdict.DIFFERENT : Verdict.UNDECIDED;
    }
    Class<?> type = written.getClass();
    if (isLock(written)) {
      return sameIf(type == read.getClass());
    }
    // A class with its own serializer decides what its value is.
    return sameIf(
        StoredFields.isPlainClass(type)
            && ClassFields.overridesEquals(type)
            && mappers.isCustom()
            && mappers.properties(Form.PROPERTIES, type).isEmpty()
            && mappers.properties(Form.FIELDS, type).isEmpty()
            && written.equals(read));
  }

  /** Returns whether an object serves only as a lock, and so has no value. */
  static boolean isLock(@Nullable Object value) {
    return value instanceof Lock
        || value instanceof ReadWriteLock
        || (value != null && value.getClass() == Object.class);
  }

  private boolean hasOtherSorting(Object written, Object read) {
    Comparator<?> original = Parts.comparatorOf(written);
    Comparator<?> copy = Parts.comparatorOf(read);
    boolean isSameComparator =
        Objects.equals(original, copy)
            || (original != null && copy != null && original.getClass() == copy.getClass());
    return !isSameComparator
        || (keepsSorting && isSorted(written) && !isSorted(read))
        || (mappers.isForStates
            && Containers.isAccessOrdered(written)
            && !Containers.isAccessOrdered(read));
  }

  private static boolean isSorted(Object value) {
    return value instanceof SortedSet || value instanceof SortedMap;
  }

  private static Verdict sameIf(boolean isSame) {
    return isSame ? Verdict.SAME : Verdict.UNDECIDED;
  }
}
