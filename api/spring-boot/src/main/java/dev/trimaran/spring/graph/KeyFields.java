package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Reduces a key of any class to the parts on which its {@code equals} depends, so that other JVMs
 * can compare it. Using all fields would be wrong: an entity that equals another by its ID must
 * evict the other's entry.
 *
 * <p>The parts are found by experiment. Each field of a copy is cleared or normalized, and stays
 * that way if the copy still equals the key. Keys with the same parts equal the same copy, and
 * therefore each other.
 */
public final class KeyFields {
  private static final ClassValue<ObjectForm> FORMS =
      new ClassValue<>() {
        @Override
        protected ObjectForm computeValue(Class<?> type) {
          return new ObjectForm(type);
        }
      };

  private KeyFields() {}

  /**
   * Returns the name of the key's class followed by its parts, or throws an {@link
   * UncacheableException}.
   */
  public static List<@Nullable Object> of(Object original) {
    // The hashCode of a proxy would load it for Spring's default cache too.
    Object key = LazyAssociations.load(original);
    Class<?> type = key.getClass();
    List<@Nullable Object> parts = new ArrayList<>();
    Optional<PartsForm<?>> value = JdkValues.find(type);
    if (key instanceof Class || key instanceof Method) {
      parts.add(key.toString());
    } else if (key instanceof Date date && !(key instanceof java.sql.Timestamp)) {
      parts.addAll(List.of("Date", date.getTime()));
    } else if (value.isPresent() && ClassFields.overridesEquals(type)) {
      parts.add(value.get().name());
      parts.addAll(value.get().partsOf(key).all());
    } else {
      parts.add(type.getName());
      addFields(key, parts);
    }
    return parts;
  }

  private static void addFields(Object key, List<@Nullable Object> parts) {
    ObjectForm form = FORMS.get(key.getClass());
    List<Field> fields = ClassFields.of(key.getClass()).all();
    Object copy = form.create();
    fields.forEach(field -> ReflectionUtils.setField(field, copy, ClassFields.get(field, key)));
    if (!areEqual(key, copy)) {
      if (form.constantName(key).isEmpty()) {
        throw UncacheableException.of(key.getClass(), "which equals only itself");
      }
      parts.add(form.constantName(key));
      return;
    }
    for (Field field : fields) {
      Object cleared = Array.get(Array.newInstance(field.getType(), 1), 0);
      if (!trySet(key, copy, field, cleared)) {
        switch (ClassFields.get(field, key)) {
          case String text -> trySet(key, copy, field, text.toLowerCase(Locale.ROOT));
          case BigDecimal number -> trySet(key, copy, field, number.stripTrailingZeros());
          case null, default -> {}
        }
        parts.add(field.getName());
        parts.add(ClassFields.get(field, copy));
      }
    }
  }

  /** Changes a field of the copy, and undoes that unless the copy still equals the key. */
  private static boolean trySet(Object key, Object copy, Field field, @Nullable Object value) {
    ReflectionUtils.setField(field, copy, value);
    boolean isEqual = areEqual(key, copy);
    if (!isEqual) {
      ReflectionUtils.setField(field, copy, ClassFields.get(field, key));
    }
    return isEqual;
  }

  private static boolean areEqual(Object key, Object copy) {
    try {
      return key.equals(copy) && copy.equals(key);
    } catch (RuntimeException e) {
      return false;
    }
  }
}
