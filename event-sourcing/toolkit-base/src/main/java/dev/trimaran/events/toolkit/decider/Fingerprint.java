package dev.trimaran.events.toolkit.decider;

import dev.trimaran.base.reflect.ClassFields;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the content of an object, so that a change in place can be detected. The application's
 * {@code hashCode} is not used, because it is often missing or covers only an ID.
 */
final class Fingerprint {

  /** Limits the cost. The walk is breadth-first, so it sees the sizes of the outer collections. */
  private static final int MAX_PARTS = 1000;

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          ClassFields fields = ClassFields.of(type);
          // The fields of a lambda are the services that it has captured.
          return !fields.isAccessible() || type.isHidden()
              ? List.of()
              : fields.all().stream().filter(Fingerprint::isContent).toList();
        }
      };

  private final List<Object> parts = new ArrayList<>();
  private long hash;

  private Fingerprint() {}

  static long of(@Nullable Object value) {
    var walk = new Fingerprint();
    walk.add(value);
    for (int i = 0; i < walk.parts.size(); i++) {
      walk.visit(walk.parts.get(i));
    }
    return walk.hash;
  }

  private void add(@Nullable Object value) {
    switch (value) {
      case null -> mix(-1);
      case String text -> mix(text.hashCode());
      case Long number -> mix(number);
      case Enum<?> constant -> mix(constant.ordinal());
      default -> {
        if (parts.size() < MAX_PARTS) {
          parts.add(value);
        }
      }
    }
  }

  private void mix(long value) {
    hash = Long.rotateLeft((hash + value + 1) * 0x9E3779B97F4A7C15L, 29);
  }

  private void visit(Object value) {
    Class<?> type = value.getClass();
    if (value instanceof Collection<?> elements) {
      addAll(elements);
    } else if (value instanceof Map<?, ?> map) {
      addAll(map.keySet());
      addAll(map.values());
    } else if (type.isArray()) {
      for (int i = 0; i < Math.min(Array.getLength(value), MAX_PARTS); i++) {
        add(Array.get(value, i));
      }
    } else if (ClassFields.isJdk(type)) {
      visitJdkValue(value);
    } else {
      FIELDS.get(type).forEach(field -> add(ClassFields.get(field, value)));
    }
  }

  private void addAll(Collection<?> elements) {
    mix(elements.size());
    Iterator<?> each = elements.iterator();
    for (int i = parts.size(); i < MAX_PARTS && each.hasNext(); i++) {
      add(each.next());
    }
  }

  private void visitJdkValue(Object value) {
    switch (value) {
      case Optional<?> optional -> add(optional.orElse(null));
      case AtomicReference<?> reference -> add(reference.get());
      case Number number -> mix(number.hashCode() ^ (number.longValue() << 32));
      case CharSequence _, AtomicBoolean _, URL _ -> add(value.toString());
      default -> mix(value.hashCode());
    }
  }

  private static boolean isContent(Field field) {
    int modifiers = field.getModifiers();
    return !Modifier.isTransient(modifiers)
        && !field.isSynthetic()
        && (Modifier.isFinal(modifiers) || !isCachedResult(field));
  }

  /** Returns whether only getters assign a field, as with a lazily computed hash code. */
  private static boolean isCachedResult(Field field) {
    Class<?> type = field.getDeclaringClass();
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      if (in == null) {
        return false;
      }
      List<MethodTypeDesc> writers =
          ClassFile.of().parse(in.readAllBytes()).methods().stream()
              .filter(method -> !method.methodName().equalsString(ConstantDescs.INIT_NAME))
              .filter(method -> assigns(method, field))
              .map(MethodModel::methodTypeSymbol)
              .toList();
      List<ClassDesc> ofMutators = List.of(ConstantDescs.CD_void, ClassDesc.of(type.getName()));
      return !writers.isEmpty()
          && writers.stream()
              .allMatch(
                  each -> each.parameterCount() == 0 && !ofMutators.contains(each.returnType()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean assigns(MethodModel method, Field field) {
    for (CodeElement element : method.code().map(code -> code.elementList()).orElse(List.of())) {
      if (element instanceof FieldInstruction store
          && store.opcode() == Opcode.PUTFIELD
          && store.name().equalsString(field.getName())) {
        return true;
      }
    }
    return false;
  }
}
