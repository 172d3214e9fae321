package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** A block of memory outside the Java heap. The static methods access any native address. */
record NativeMemory(long address) implements AutoCloseable {

  private static final MemorySegment ALL = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);
  private static final MethodHandle ALLOCATE = standard("calloc", "pp>p");
  private static final MethodHandle FREE = standard("free", "p>");

  private static MethodHandle standard(String name, String signature) {
    return Foreign.downcall(Foreign.Library.standard().find(name).orElseThrow(), signature);
  }

  /** Allocates a block of zeros. */
  static NativeMemory allocate(long bytes) {
    long address;
    try {
      address = (long) ALLOCATE.invokeExact(bytes, 1L);
    } catch (Throwable e) {
      throw Foreign.failed(e);
    }
    if (address == 0) {
      throw new OutOfMemoryError("cannot allocate " + bytes + " bytes of native memory");
    }
    return new NativeMemory(address);
  }

  /** Copies bytes, and terminates them with a zero as C expects. */
  static NativeMemory copyOf(byte[] bytes, int offset, int length) {
    NativeMemory copy = allocate(length + 1L);
    write(bytes, offset, length, copy.address);
    return copy;
  }

  static NativeMemory copyOf(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    return copyOf(bytes, 0, bytes.length);
  }

  static void read(long address, byte[] into, int offset, int length) {
    MemorySegment.copy(ALL, ValueLayout.JAVA_BYTE, address, into, offset, length);
  }

  static void write(byte[] from, int offset, int length, long address) {
    MemorySegment.copy(from, offset, ALL, ValueLayout.JAVA_BYTE, address, length);
  }

  static long readLong(long address) {
    return ALL.get(ValueLayout.JAVA_LONG, address);
  }

  @Override
  public void close() {
    try {
      FREE.invokeExact(address);
    } catch (Throwable e) {
      throw Foreign.failed(e);
    }
  }
}
