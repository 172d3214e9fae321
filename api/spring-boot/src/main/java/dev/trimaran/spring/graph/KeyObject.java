package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An object in a key, reduced by experiment: each field is cleared or normalized, and stays that
 * way if a copy with these values still equals the object. Objects with the same values equal the
 * same copy, and therefore each other. Every experiment has a new copy, because {@code equals} can
 * fill a lazy field.
 */
final class KeyObject {
  private static final ClassValue<ObjectForm> FORMS =
      new ClassValue<>() {
        @Override
        protected ObjectForm computeValue(Class<?> type) {
          return new ObjectForm(type);
        }
      };

  /** The three ways to ignore case differ for letters such as the German sharp s. */
  private static final List<UnaryOperator<String>> NORMALIZATIONS =
      List.of(
          String::strip,
          String::trim,
          text -> text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT),
          KeyObject::foldEachLetter,
          text -> text.toLowerCase(Locale.ROOT));

  final Object key;
  final Class<?> type;
  final List<Field> fields;

  /** The value of each field. A copy with these values equals the key. */
  final @Nullable Object[] values;

  private KeyObject(Object key, Class<?> type) {
    this.key = key;
    this.type = type;
    fields = ClassFields.of(type).all();
    values = read(key);
  }

  /** Returns null if the object equals no copy. */
  static @Nullable KeyObject of(Object key) {
    var original = new KeyObject(key, key.getClass());
    if (!original.isEqualTo(original.copy(original.values))) {
      return null;
    }
    // The fields are read again, because the comparison has filled the lazy fields.
    var reduced = new KeyObject(key, highestEqualClass(key));
    reduced.reduce();
    return reduced;
  }

  /** Returns the name of the constant that holds an object, or an empty string. */
  static String constantName(Object key) {
    return FORMS.get(key.getClass()).constantName(key);
  }

  /** An object must have the entry of an equal instance of its superclass. */
  private static Class<?> highestEqualClass(Object key) {
    Class<?> highest = key.getClass();
    for (Class<?> type = highest.getSuperclass();
        !ClassFields.isJdk(type);
        type = type.getSuperclass()) {
      if (!Modifier.isAbstract(type.getModifiers())) {
        var inherited = new KeyObject(key, type);
        Object copy = inherited.copy(inherited.values);
        if (inherited.isEqualTo(copy) && Objects.hashCode(copy) == key.hashCode()) {
          highest = type;
        }
      }
    }
    return highest;
  }

  private void reduce() {
    // A transient field cannot be part of the text, so it must not replace a field that can.
    for (int i = 0; i < values.length; i++) {
      if (TransientFields.isWithheld(fields.get(i))) {
        trySet(i, cleared(i));
      }
    }
    // A lazy field is tried last, because it is often the normal form of the field it derives from.
    List<Integer> lazy = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      if (isCleared(i)) {
        continue;
      }
      Object copy = copyWith(i, cleared(i));
      if (!isEqualTo(copy)) {
        normalize(i);
      } else if (Objects.equals(cleared(i), ClassFields.get(fields.get(i), copy))) {
        values[i] = cleared(i);
      } else {
        lazy.add(i);
      }
    }
    for (int i : lazy) {
      trySet(i, cleared(i));
      normalize(i);
    }
  }

  private void normalize(int index) {
    for (UnaryOperator<String> normalization : NORMALIZATIONS) {
      if (values[index] instanceof String text) {
        trySet(index, normalization.apply(text));
      }
    }
    if (values[index] instanceof BigDecimal number) {
      trySet(index, number.stripTrailingZeros());
    }
  }

  private static String foldEachLetter(String text) {
    int[] letters =
        text.codePoints().map(Character::toLowerCase).map(Character::toUpperCase).toArray();
    return new String(letters, 0, letters.length).toLowerCase(Locale.ROOT);
  }

  private void trySet(int index, @Nullable Object value) {
    if (!Objects.equals(value, values[index]) && isEqualTo(copyWith(index, value))) {
      values[index] = value;
    }
  }

  private @Nullable Object cleared(int index) {
    return ObjectForm.emptyValue(fields.get(index));
  }

  boolean isCleared(int index) {
    return Objects.equals(cleared(index), values[index]);
  }

  /** Returns whether the reduction has lost nothing. */
  boolean isUnchanged() {
    return type == key.getClass() && Arrays.equals(values, read(key));
  }

  private @Nullable Object[] read(Object owner) {
    return ClassFields.of(type).valuesOf(owner);
  }

  @Nullable Object copyWith(int index, @Nullable Object value) {
    @Nullable Object[] changed = values.clone();
    changed[index] = value;
    return copy(changed);
  }

  /** Returns null if a value does not fit its field, or a record's constructor does not keep it. */
  @Nullable Object copy(@Nullable Object[] content) {
    ObjectForm form = FORMS.get(type);
    try {
      if (type.isRecord()) {
        Object copy = form.create(content);
        return Arrays.deepEquals(content, read(copy)) ? copy : null;
      }
      Object copy = form.create();
      for (int i = 0; i < content.length; i++) {
        ObjectForm.set(fields.get(i), copy, content[i]);
      }
      return copy;
    } catch (UncacheableException e) {
      throw e;
    } catch (RuntimeException e) {
      return null;
    }
  }

  boolean isEqualTo(@Nullable Object copy) {
    return copy != null && areEqual(key, copy);
  }

  /** An experiment can violate the invariants of a class, so its {@code equals} may fail. */
  static boolean areEqual(@Nullable Object one, @Nullable Object other) {
    try {
      return Objects.deepEquals(one, other) && Objects.deepEquals(other, one);
    } catch (RuntimeException | AssertionError e) {
      return false;
    }
  }
}
