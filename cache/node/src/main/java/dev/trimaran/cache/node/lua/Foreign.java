package dev.trimaran.cache.node.lua;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.Optional;

/**
 * The JDK's foreign function API, with pointers represented as {@code long}.
 *
 * <p>A <em>signature</em> has one letter per parameter, then {@code >}, and then a letter for the
 * result, if any. {@code p} is a pointer or size, {@code i} an int, and {@code d} a double.
 */
final class Foreign {

  private Foreign() {}

  /** A native library, which stays loaded until the process exits. */
  record Library(SymbolLookup symbols) {

    static Library standard() {
      return new Library(Linker.nativeLinker().defaultLookup());
    }

    /** Loads a library, or throws {@link IllegalArgumentException}. */
    static Library load(String path) {
      return new Library(SymbolLookup.libraryLookup(path, Arena.global()));
    }

    Optional<Long> find(String name) {
      return symbols.find(name).map(MemorySegment::address);
    }
  }

  /** C function pointers that call Java methods. The pointers are valid until {@link #close}. */
  static final class Callbacks implements AutoCloseable {
    private final Arena arena = Arena.ofConfined();

    /** Returns a pointer to a method, which must not throw. */
    long add(MethodHandles.Lookup lookup, Object target, String method, String signature) {
      FunctionDescriptor descriptor = descriptor(signature);
      try {
        MethodHandle handle = lookup.bind(target, method, descriptor.toMethodType());
        return Linker.nativeLinker().upcallStub(handle, descriptor, arena).address();
      } catch (ReflectiveOperationException e) {
        throw failed(e);
      }
    }

    @Override
    public void close() {
      arena.close();
    }
  }

  static MethodHandle downcall(long function, String signature, Linker.Option... options) {
    return Linker.nativeLinker()
        .downcallHandle(MemorySegment.ofAddress(function), descriptor(signature), options);
  }

  /** Links a function that returns quickly and never calls back into Java. */
  static MethodHandle criticalDowncall(long function, String signature) {
    return downcall(function, signature, Linker.Option.critical(false));
  }

  private static FunctionDescriptor descriptor(String signature) {
    int arrow = signature.indexOf('>');
    MemoryLayout[] parameters =
        signature.chars().limit(arrow).mapToObj(Foreign::layout).toArray(MemoryLayout[]::new);
    return signature.endsWith(">")
        ? FunctionDescriptor.ofVoid(parameters)
        : FunctionDescriptor.of(layout(signature.charAt(arrow + 1)), parameters);
  }

  private static MemoryLayout layout(int letter) {
    return switch (letter) {
      case 'p' -> ValueLayout.JAVA_LONG;
      case 'i' -> ValueLayout.JAVA_INT;
      default -> ValueLayout.JAVA_DOUBLE;
    };
  }

  static RuntimeException failed(Throwable cause) {
    return new IllegalStateException("a call to native code failed", cause);
  }
}
