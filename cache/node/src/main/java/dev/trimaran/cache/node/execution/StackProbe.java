package dev.trimaran.cache.node.execution;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether the current thread has enough stack for a command. An overflow under the {@link
 * StoreLock} could leave the store inconsistent, or the lock held.
 *
 * <p>The probe calls a method that declares many unused local variables. Even when that method is
 * compiled, HotSpot checks that its interpreter frame would fit, with one instruction per page. A
 * recursion of the same size would take longer than the command. The method is generated because
 * its source would need thousands of declarations.
 *
 * <p>Where no class can be defined, as in a native image, the event loop runs all commands.
 */
public final class StackProbe {

  /** Too long to be inlined, which would move the check out of the {@code try} block. */
  private static final int PADDING_BYTES = 400;

  /**
   * {@code return 1 / argument}. A division can fall back to the interpreter, so the compilers must
   * keep the check.
   */
  private static final byte[] BODY = {0x04, 0x1a, 0x6c, (byte) 0xac};

  private static final @Nullable MethodHandle COMMAND_FRAME = define(32 << 10);
  private static final @Nullable MethodHandle HANDOFF_FRAME = define(16 << 10);

  private StackProbe() {}

  /** Returns whether the current thread may take the lock. */
  static boolean hasRoom() {
    return COMMAND_FRAME != null && fits(COMMAND_FRAME);
  }

  /** Throws if the stack could overflow while adding a task, which would block the event loop. */
  public static void checkRoomForHandoff() {
    if (HANDOFF_FRAME != null && !fits(HANDOFF_FRAME)) {
      throw new StackOverflowError("too little stack is left to call the cache");
    }
  }

  private static boolean fits(MethodHandle frame) {
    try {
      return (int) frame.invokeExact(1) == 1;
    } catch (Throwable overflow) {
      return false;
    }
  }

  /** Returns null if the runtime rejects the class. */
  static @Nullable MethodHandle define(int frameBytes) {
    try {
      MethodHandles.Lookup hidden =
          MethodHandles.lookup().defineHiddenClass(classFile(frameBytes / Long.BYTES), true);
      return hidden.findStatic(
          hidden.lookupClass(), "run", MethodType.methodType(int.class, int.class));
    } catch (IOException | ReflectiveOperationException | RuntimeException | Error e) {
      return null;
    }
  }

  /** See The Java Virtual Machine Specification, chapter 4. */
  private static byte[] classFile(int localVariables) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    out.writeInt(0xCAFEBABE);
    writeShorts(out, 0, 65, 8); // Java 21, and the constants 1 to 7.
    String name = StackProbe.class.getName().replace('.', '/') + "Frame";
    for (String text : List.of(name, "java/lang/Object", "run", "(I)I", "Code")) {
      out.writeByte(1);
      out.writeUTF(text);
    }
    out.write(new byte[] {7, 0, 1, 7, 0, 2}); // The classes that constants 1 and 2 name.
    writeShorts(out, 0x10, 6, 7, 0, 0, 1); // A final class with only one method.
    writeShorts(out, 0x08, 3, 4, 1, 5); // static int run(int), and its Code attribute.
    int codeBytes = PADDING_BYTES + BODY.length;
    out.writeInt(12 + codeBytes);
    writeShorts(out, 2, localVariables);
    out.writeInt(codeBytes);
    out.write(new byte[PADDING_BYTES]); // nop
    out.write(BODY);
    writeShorts(out, 0, 0, 0); // No exception handlers or further attributes.
    return bytes.toByteArray();
  }

  private static void writeShorts(DataOutputStream out, int... values) throws IOException {
    for (int value : values) {
      out.writeShort(value);
    }
  }
}
