package dev.trimaran.cache.node.lua;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's foreign function API, with pointers represented as {@code long}.
 *
 * <p>That API is a preview in Java 21, so a class that names its types would need {@code
 * --enable-preview}. This class reaches it by reflection instead. Reflection is used only for
 * linking: the results are the same method handles that direct calls would return.
 *
 * <p>A <em>signature</em> has one letter per parameter, then {@code >}, and then a letter for the
 * result, if any. {@code p} is a pointer or size, {@code i} an int, and {@code d} a double.
 */
final class Foreign {

  private static final Class<?> ARENA = type("Arena");
  private static final Class<?> DESCRIPTOR = type("FunctionDescriptor");
  private static final Class<?> LINKER = type("Linker");
  private static final Class<?> LOOKUP = type("SymbolLookup");
  private static final Class<?> OPTION = type("Linker$Option");
  private static final Class<?> SEGMENT = type("MemorySegment");
  private static final Class<?> VALUE = type("ValueLayout");

  private Foreign() {}

  /** A native library, which stays loaded until the process exits. */
  record Library(Object symbols) {

    static Library standard() {
      return new Library(call(LINKER, linker(), "defaultLookup"));
    }

    /** Loads a library, or throws {@link IllegalArgumentException}. */
    static Library load(String path) {
      return new Library(call(LOOKUP, null, "libraryLookup", path, call(ARENA, null, "global")));
    }

    Optional<Long> find(String name) {
      return ((Optional<?>) call(LOOKUP, symbols, "find", name)).map(Foreign::address);
    }
  }

  /** C function pointers that call Java methods. The pointers are valid until {@link #close}. */
  static final class Callbacks implements AutoCloseable {
    private final AutoCloseable arena = (AutoCloseable) call(ARENA, null, "ofConfined");

    /** Returns a pointer to a method, which must not throw. */
    long add(MethodHandles.Lookup lookup, Object target, String method, String signature) {
      Object descriptor = descriptor(signature);
      try {
        var type = (MethodType) call(DESCRIPTOR, descriptor, "toMethodType");
        MethodHandle handle = lookup.bind(target, method, type);
        return address(
            call(
                LINKER,
                linker(),
                "upcallStub",
                handle,
                descriptor,
                arena,
                array(OPTION, List.of())));
      } catch (ReflectiveOperationException e) {
        throw failed(e);
      }
    }

    @Override
    public void close() {
      try {
        arena.close();
      } catch (Exception e) {
        throw failed(e);
      }
    }
  }

  static MethodHandle downcall(long function, String signature) {
    return downcall(function, signature, List.of());
  }

  /** Links a function that returns quickly and never calls back into Java. */
  static MethodHandle criticalDowncall(long function, String signature) {
    Object critical =
        Runtime.version().feature() == 21
            ? call(OPTION, null, "isTrivial")
            : call(OPTION, null, "critical", false);
    return downcall(function, signature, List.of(critical));
  }

  private static MethodHandle downcall(long function, String signature, List<Object> options) {
    return (MethodHandle)
        call(
            LINKER,
            linker(),
            "downcallHandle",
            segment(function),
            descriptor(signature),
            array(OPTION, options));
  }

  /**
   * Returns a handle of the type {@code (long address, Object bytes, int offset, int length)void}.
   */
  static MethodHandle bytesReader() {
    MethodHandle copy =
        segmentMethod("copy", SEGMENT, VALUE, long.class, Object.class, int.class, int.class);
    return MethodHandles.insertArguments(copy, 0, allMemory(), layout(byte.class));
  }

  /**
   * Returns a handle of the type {@code (Object bytes, int offset, long address, int length)void}.
   */
  static MethodHandle bytesWriter() {
    MethodHandle copy =
        segmentMethod("copy", Object.class, int.class, SEGMENT, VALUE, long.class, int.class);
    return MethodHandles.insertArguments(copy, 2, allMemory(), layout(byte.class));
  }

  /** Returns a handle of the type {@code (long address)long}. */
  static MethodHandle longReader() {
    MethodHandle get = segmentMethod("get", type("ValueLayout$OfLong"), long.class);
    return MethodHandles.insertArguments(get, 0, allMemory(), layout(long.class));
  }

  private static Object linker() {
    return call(LINKER, null, "nativeLinker");
  }

  private static Object allMemory() {
    return call(SEGMENT, segment(0), "reinterpret", Long.MAX_VALUE);
  }

  private static Object segment(long address) {
    return call(SEGMENT, null, "ofAddress", address);
  }

  private static long address(Object segment) {
    return (long) call(SEGMENT, segment, "address");
  }

  private static Object descriptor(String signature) {
    List<Object> layouts =
        signature
            .replace(">", "")
            .chars()
            .mapToObj(letter ->
                layout(letter == 'p' ? long.class : letter == 'i' ? int.class : double.class))
            .toList();
    Object parameters = array(type("MemoryLayout"), layouts.subList(0, signature.indexOf('>')));
    return signature.endsWith(">")
        ? call(DESCRIPTOR, null, "ofVoid", parameters)
        : call(DESCRIPTOR, null, "of", layouts.getLast(), parameters);
  }

  private static Object layout(Class<?> primitive) {
    try {
      return VALUE.getField("JAVA_" + primitive.getName().toUpperCase(Locale.ROOT)).get(null);
    } catch (ReflectiveOperationException e) {
      throw failed(e);
    }
  }

  private static Object array(Class<?> type, List<Object> elements) {
    return elements.toArray((Object[]) Array.newInstance(type, 0));
  }

  private static MethodHandle segmentMethod(String name, Class<?>... parameters) {
    try {
      return MethodHandles.lookup().unreflect(SEGMENT.getMethod(name, parameters));
    } catch (ReflectiveOperationException e) {
      throw failed(e);
    }
  }

  /** Calls the overload that accepts the arguments. The target of a static method is null. */
  private static Object call(
      Class<?> type, @Nullable Object target, String name, Object... arguments) {
    try {
      for (Method method : type.getMethods()) {
        if (method.getName().equals(name) && accepts(method, arguments)) {
          return method.invoke(target, arguments);
        }
      }
      throw new NoSuchMethodException(type.getName() + "." + name);
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException thrown ? thrown : failed(e);
    }
  }

  private static boolean accepts(Method method, Object[] arguments) {
    MethodType boxed = MethodType.methodType(void.class, method.getParameterTypes()).wrap();
    boolean accepts = boxed.parameterCount() == arguments.length;
    for (int i = 0; accepts && i < arguments.length; i++) {
      accepts = boxed.parameterType(i).isInstance(arguments[i]);
    }
    return accepts;
  }

  private static Class<?> type(String name) {
    try {
      return Class.forName("java.lang.foreign." + name);
    } catch (ClassNotFoundException e) {
      throw failed(e);
    }
  }

  static RuntimeException failed(Throwable cause) {
    return new IllegalStateException("a call to native code failed", cause);
  }
}
