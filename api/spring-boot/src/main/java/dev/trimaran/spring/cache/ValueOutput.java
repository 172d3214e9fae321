package dev.trimaran.spring.cache;

import dev.trimaran.spring.graph.Singletons;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamException;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Java serialization that also supports simple values that are not {@link Serializable}: records,
 * optionals, paths, and the JDK's collection views. Each such value is replaced by a serializable
 * proxy that resolves to an equal value when it is read. The format does not have to be stable,
 * because the bytes never leave the process.
 */
final class ValueOutput extends ObjectOutputStream {

  ValueOutput(OutputStream out) throws IOException {
    super(out);
    enableReplaceObject(true);
  }

  @Override
  protected Object replaceObject(Object value) {
    Class<?> type = value.getClass();
    String constant = Singletons.of(type).nameOf(value);
    if (!constant.isEmpty()) {
      return new Recipe(() -> Singletons.of(type).named(constant));
    }
    return switch (value) {
      // A deserialized hash table can have another capacity, and therefore another order.
      case Object table
          when table.getClass() == HashMap.class || table.getClass() == HashSet.class ->
          copyOfView(table);
      case Serializable _ -> value;
      case Record record -> new RecordParts(record.getClass(), KeyText.components(record));
      case Optional<?> optional -> optional(optional.orElse(null));
      case OptionalInt optional -> {
        int[] held = optional.stream().toArray();
        yield new Recipe(() -> Arrays.stream(held).findFirst());
      }
      case OptionalLong optional -> {
        long[] held = optional.stream().toArray();
        yield new Recipe(() -> Arrays.stream(held).findFirst());
      }
      case OptionalDouble optional -> {
        double[] held = optional.stream().toArray();
        yield new Recipe(() -> Arrays.stream(held).findFirst());
      }
      case Path path when path.getFileSystem().equals(FileSystems.getDefault()) -> {
        String text = path.toString();
        yield new Recipe(() -> Path.of(text));
      }
      default -> value.getClass().getName().startsWith("java.util.") ? copyOfView(value) : value;
    };
  }

  private static Recipe optional(@Nullable Object held) {
    return new Recipe(() -> Optional.ofNullable(held));
  }

  /**
   * Copies a collection view into a serializable collection. Such views are returned by methods
   * like {@code subList}, {@code keySet}, {@code values} and {@code Map.entry}.
   */
  private static Object copyOfView(Object view) {
    return switch (view) {
      case Set<?> set -> new LinkedHashSet<>(set);
      case Collection<?> collection -> new ArrayList<>(collection);
      case Map<?, ?> map -> new LinkedHashMap<>(map);
      case Map.Entry<?, ?> entry -> new AbstractMap.SimpleImmutableEntry<>(entry);
      default -> view;
    };
  }

  private interface Factory extends Supplier<Object>, Serializable {}

  private record Recipe(Factory factory) implements Serializable {
    private Object readResolve() {
      return factory.get();
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // it is never compared
  private record RecordParts(Class<?> type, @Nullable Object[] components) implements Serializable {
    private Object readResolve() throws ObjectStreamException {
      Class<?>[] types =
          Arrays.stream(type.getRecordComponents())
              .map(RecordComponent::getType)
              .toArray(Class<?>[]::new);
      try {
        return ReflectionUtils.accessibleConstructor(type, types).newInstance(components);
      } catch (ReflectiveOperationException e) {
        throw new InvalidObjectException("cannot create a " + type.getName(), e);
      }
    }
  }
}
