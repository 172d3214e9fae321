package dev.trimaran.cli;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;

/**
 * Calls the C library's {@code _exit}, and returns only if that is impossible. The JVM's own exit
 * waits 300 ms for threads in native code, and the JDK has such a thread for each child process.
 */
final class ImmediateExit {

  private ImmediateExit() {}

  @SuppressWarnings("restricted")
  static void exit(int code) {
    try {
      if (ImmediateExit.class.getModule().isNativeAccessEnabled()) {
        Linker linker = Linker.nativeLinker();
        linker
            .downcallHandle(
                linker.defaultLookup().findOrThrow("_exit"),
                FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT))
            .invokeExact(code);
      }
    } catch (Throwable _) {
      // The caller halts the JVM instead.
    }
  }
}
