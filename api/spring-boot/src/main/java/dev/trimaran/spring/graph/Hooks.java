package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.reflect.ClassFields;
import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * The serialization methods with which a class restores its objects. They run on the copy of the
 * fields, so they do not affect an entry's bytes, and no serialization stream is ever parsed.
 */
final class Hooks {
  private static final PerClass<Hooks> ALL = new PerClass<>(Hooks::new);

  /** The stream methods that one class of the hierarchy declares. */
  private record Level(@Nullable Method writeObject, Method readObject) {}

  private final Class<?> type;
  private final @Nullable Method writeReplace;
  private final @Nullable Method readResolve;
  private final List<Level> levels = new ArrayList<>();
  private final boolean isExternal;

  /** Whether the class writes its own data, from which it fills a new object. */
  private final boolean writesData;

  /** The transient fields that the methods assign, and therefore expect to be empty. */
  private final List<Field> recomputed;

  static Hooks of(Class<?> type) {
    return ALL.get(type);
  }

  private Hooks(Class<?> type) {
    this.type = type;
    writeReplace = inherited(type, "writeReplace");
    readResolve = inherited(type, "readResolve");
    for (Class<?> each : ClassCode.hierarchy(type).reversed()) {
      Method readObject = declared(each, "readObject", ObjectInputStream.class);
      if (readObject != null) {
        levels.add(new Level(declared(each, "writeObject", ObjectOutputStream.class), readObject));
      }
    }
    isExternal = Externalizable.class.isAssignableFrom(type) && !ClassFields.isJdk(type);
    writesData = isExternal || levels.stream().anyMatch(level -> level.writeObject != null);
    Set<String> assigned = exist() ? effectsIn(new ClassCode(type)).writes : Set.of();
    recomputed =
        ClassFields.of(type).all().stream()
            .filter(field -> isTransient(field) && assigned.contains(field.getName()))
            .toList();
  }

  static ClassCode.Effects effectsIn(ClassCode code) {
    return code.effectsOf(
        "readObject(Ljava/io/ObjectInputStream;)V", "readResolve()Ljava/lang/Object;");
  }

  static boolean isTransient(Field field) {
    return Modifier.isTransient(field.getModifiers());
  }

  private static @Nullable Method inherited(Class<?> type, String name) {
    for (Class<?> each : ClassCode.hierarchy(type)) {
      Method method = declared(each, name);
      if (method != null) {
        return each == type || !Modifier.isPrivate(method.getModifiers()) ? method : null;
      }
    }
    return null;
  }

  private static @Nullable Method declared(Class<?> type, String name, Class<?>... parameters) {
    try {
      Method method = type.getDeclaredMethod(name, parameters);
      method.trySetAccessible();
      return Modifier.isStatic(method.getModifiers()) ? null : method;
    } catch (NoSuchMethodException e) {
      return null;
    }
  }

  boolean exist() {
    return mayIntern() || isExternal || !levels.isEmpty();
  }

  boolean mayIntern() {
    return writeReplace != null || readResolve != null;
  }

  /** Returns whether the class builds a new object from its own representation of the old one. */
  boolean rebuild() {
    return writeReplace != null || writesData;
  }

  /** Returns the object that Java serialization would return for a copy with restored parts. */
  Object restore(Object copy, Budget budget) {
    try {
      Object written = writeReplace == null ? copy : writeReplace.invoke(copy);
      return requireNonNull(of(written.getClass()).read(written, budget));
    } catch (UncacheableException e) {
      throw e;
    } catch (ReflectiveOperationException | IOException | RuntimeException e) {
      Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
      throw new UncacheableException(
          " contains a %s, whose serialization methods failed: %s"
              .formatted(type.getTypeName(), cause),
          cause);
    }
  }

  private Object read(Object written, Budget budget)
      throws ReflectiveOperationException, IOException {
    Object read = written;
    if (isExternal) {
      var pipe = new HookStreams(budget);
      read = ReflectionUtils.accessibleConstructor(type).newInstance();
      ((Externalizable) written).writeExternal(pipe.new Output());
      ((Externalizable) read).readExternal(pipe.new Input());
    } else {
      if (writesData) {
        read = ObjectForm.withoutTransients(written);
      } else {
        ObjectForm.clear(recomputed, read);
      }
      for (Level level : levels) {
        var pipe = new HookStreams(budget);
        if (level.writeObject != null) {
          level.writeObject.invoke(written, pipe.new Output());
        }
        level.readObject.invoke(read, pipe.new Input());
      }
    }
    return readResolve == null ? read : readResolve.invoke(read);
  }
}
