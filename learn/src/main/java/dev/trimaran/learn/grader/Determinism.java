package dev.trimaran.learn.grader;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Scans the learner's class files and rejects code that would make a run impossible to replay from
 * its seed. Such code uses clocks, threads, unseeded random numbers, files or mutable static
 * fields. This check guards against mistakes and is not a sandbox.
 */
final class Determinism {

  /**
   * The methods that the learner's code must not call. Each entry is a prefix of a name in the form
   * {@code package/Class.method}.
   */
  private static final List<String> FORBIDDEN =
      List.of(
          "java/lang/System.nanoTime",
          "java/lang/System.currentTimeMillis",
          "java/lang/System.exit",
          "java/lang/Runtime.",
          "java/lang/Thread.",
          "java/lang/Math.random",
          "java/util/Random.",
          "java/util/SplittableRandom.",
          "java/util/random/",
          "java/util/UUID.randomUUID",
          "java/util/Timer.",
          "java/util/concurrent/Executors.",
          "java/util/concurrent/CompletableFuture.",
          "java/util/concurrent/ThreadLocalRandom.",
          "java/util/concurrent/TimeUnit.sleep",
          "java/security/SecureRandom.",
          "java/time/Instant.now",
          "java/time/LocalDateTime.now",
          "java/time/Clock.",
          "java/io/File",
          "java/nio/file/",
          "java/net/");

  /** The low byte of a class file's major version. */
  private static final int MAJOR_VERSION_OFFSET = 7;

  /** The tag of a class in the constant pool. */
  private static final int CLASS_TAG = 7;

  private Determinism() {}

  /** Checks a class and the classes that it uses from the same package, and returns their names. */
  static Set<String> check(Class<?> solution) throws IOException {
    String prefix = solution.getPackageName().replace('.', '/') + "/";
    var open = new ArrayDeque<>(List.of(solution.getName().replace('.', '/')));
    Set<String> seen = new HashSet<>(open);
    while (!open.isEmpty()) {
      String name = open.remove();
      ClassReader type;
      try (InputStream in = solution.getResourceAsStream("/" + name + ".class")) {
        type = read(requireNonNull(in, name).readAllBytes());
      }
      type.accept(new Methods(name.substring(prefix.length())), ClassReader.SKIP_FRAMES);
      for (String used : usedClasses(type)) {
        if (used.startsWith(prefix) && seen.add(used)) {
          open.add(used);
        }
      }
    }
    return seen;
  }

  /** ASM rejects the version number of a later JDK, although it can read what this check needs. */
  private static ClassReader read(byte[] bytes) {
    bytes[MAJOR_VERSION_OFFSET] = (byte) Opcodes.V21;
    return new ClassReader(bytes);
  }

  private static List<String> usedClasses(ClassReader type) {
    List<String> names = new ArrayList<>();
    char[] buffer = new char[type.getMaxStringLength()];
    for (int item = 1; item < type.getItemCount(); item++) {
      int offset = type.getItem(item); // 0 for the second slot of a long or a double.
      if (offset > 0 && type.readByte(offset - 1) == CLASS_TAG) {
        names.add(type.readUTF8(offset, buffer));
      }
    }
    return names;
  }

  private static final class Methods extends ClassVisitor {
    private final String type;

    Methods(String type) {
      super(Opcodes.ASM9);
      this.type = type;
    }

    @Override
    public MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      return new Instructions(type, name.equals("<clinit>"));
    }
  }

  private static final class Instructions extends MethodVisitor {
    private final String type;
    private final boolean isInitializer;
    private int line;

    Instructions(String type, boolean isInitializer) {
      super(Opcodes.ASM9);
      this.type = type;
      this.isInitializer = isInitializer;
    }

    @Override
    public void visitLineNumber(int number, Label start) {
      line = number;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String method, String descriptor, boolean isInterface) {
      String name = owner + "." + method;
      boolean shuffles =
          name.equals("java/util/Collections.shuffle") && Type.getArgumentCount(descriptor) == 1;
      if (shuffles || FORBIDDEN.stream().anyMatch(name::startsWith)) {
        reject(type, line, "calls " + name.replace('/', '.').replace(".<init>", ""));
      }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
      if (opcode == Opcodes.PUTSTATIC && !isInitializer) {
        reject(type, line, "changes the static field " + field);
      }
    }
  }

  private static void reject(String type, int line, String action) {
    throw new Violation(CodeRules.DETERMINISM, "line " + line + " of " + type + " " + action);
  }
}
