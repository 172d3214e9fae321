package dev.trimaran.cache.node.execution;

import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.function.Consumer;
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
    } catch (ReflectiveOperationException | RuntimeException | Error e) {
      return null;
    }
  }

  /**
   * Returns a class with the method {@code static int run(int n) { return 1 / n; }}. A division can
   * fall back to the interpreter, so the compilers must keep the check.
   */
  private static byte[] classFile(int localVariables) {
    Consumer<CodeBuilder> body =
        code -> {
          for (int i = 0; i < PADDING_BYTES; i++) {
            code.nop();
          }
          code.iconst_1().iload(0).idiv().dup().istore(localVariables - 1).ireturn();
        };
    return ClassFile.of()
        .build(
            ClassDesc.of(StackProbe.class.getName() + "Frame"),
            type ->
                type.withMethodBody(
                    "run", MethodTypeDesc.of(CD_int, CD_int), ClassFile.ACC_STATIC, body));
  }
}
