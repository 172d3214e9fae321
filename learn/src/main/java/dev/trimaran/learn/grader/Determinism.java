package dev.trimaran.learn.grader;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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

  private Determinism() {}

  /** Checks a class and the classes that it uses from the same package, and returns their names. */
  static Set<String> check(Class<?> solution) throws IOException {
    String prefix = solution.getPackageName().replace('.', '/') + "/";
    var open = new ArrayDeque<>(List.of(solution.getName().replace('.', '/')));
    Set<String> seen = new HashSet<>(open);
    while (!open.isEmpty()) {
      String name = open.remove();
      ClassModel type;
      try (InputStream in = solution.getResourceAsStream("/" + name + ".class")) {
        type = ClassFile.of().parse(requireNonNull(in, name).readAllBytes());
      }
      type.methods().forEach(method -> check(name.substring(prefix.length()), method));
      for (PoolEntry entry : type.constantPool()) {
        if (entry instanceof ClassEntry used
            && used.asInternalName().startsWith(prefix)
            && seen.add(used.asInternalName())) {
          open.add(used.asInternalName());
        }
      }
    }
    return seen;
  }

  private static void check(String type, MethodModel method) {
    boolean isInitializer = method.methodName().equalsString("<clinit>");
    int line = 0;
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      switch (element) {
        case LineNumber number -> line = number.line();
        case InvokeInstruction call -> check(type, line, call);
        case FieldInstruction field when field.opcode() == Opcode.PUTSTATIC && !isInitializer ->
            reject(type, line, "changes the static field " + field.name());
        default -> {}
      }
    }
  }

  private static void check(String type, int line, InvokeInstruction call) {
    String name = call.owner().asInternalName() + "." + call.name();
    boolean shuffles =
        name.equals("java/util/Collections.shuffle") && call.typeSymbol().parameterCount() == 1;
    if (shuffles || FORBIDDEN.stream().anyMatch(name::startsWith)) {
      reject(type, line, "calls " + name.replace('/', '.').replace(".<init>", ""));
    }
  }

  private static void reject(String type, int line, String action) {
    throw new Violation(CodeRules.DETERMINISM, "line " + line + " of " + type + " " + action);
  }
}
