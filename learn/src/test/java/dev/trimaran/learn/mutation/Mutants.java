package dev.trimaran.learn.mutation;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.LocalVariableType;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Generates and loads the mutants of one reference solution, including its nested classes. */
final class Mutants {

  private static final ClassLoader PARENT = Mutants.class.getClassLoader();
  private static final ClassFile FILES =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofClassLoading(PARENT)));

  /** Replaces the instruction with this index in one method. */
  private record Mutation(String type, MethodModel method, int index, Consumer<CodeBuilder> code) {}

  private final String name;
  private final List<String> source;
  private final Map<String, byte[]> classes = new HashMap<>();
  private final Map<String, Mutation> mutations = new LinkedHashMap<>();

  Mutants(Class<?> solution) throws IOException {
    name = solution.getName();
    source = Files.readAllLines(Path.of("src/test/java", name.replace('.', '/') + ".java"));
    for (Class<?> member : solution.getNestMembers()) {
      String file = "/" + member.getName().replace('.', '/') + ".class";
      try (InputStream in = requireNonNull(member.getResourceAsStream(file), file)) {
        classes.put(member.getName(), in.readAllBytes());
      }
      for (MethodModel method : FILES.parse(classes.get(member.getName())).methods()) {
        if (!member.isSynthetic()
            && !method.flags().has(AccessFlag.BRIDGE)
            && method.code().orElse(null) instanceof CodeAttribute code) {
          collect(member.getName(), method, code);
        }
      }
    }
  }

  /**
   * Returns the identifiers of the mutants, in the form {@code method | source line | mutation}.
   * Equal identifiers are numbered from the second on. Line numbers are not used, so an edit
   * renames only the mutants of the edited line.
   */
  List<String> ids() {
    return List.copyOf(mutations.keySet());
  }

  private void collect(String type, MethodModel method, CodeAttribute code) {
    List<Instruction> instructions = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    String line = "";
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) {
        line = source.get(number.line() - 1).strip();
      } else if (element instanceof Instruction instruction) {
        instructions.add(instruction);
        lines.add(line);
      }
    }
    String place = method.methodName().stringValue().replaceAll("^lambda\\$|\\$\\d+$", "");
    int offset = 0;
    for (int i = 0; i < instructions.size(); i++) {
      Instruction instruction = instructions.get(i);
      Instruction next = instructions.get(Math.min(i + 1, instructions.size() - 1));
      int end = offset + instruction.sizeInBytes();
      List<LocalVariable> later = new ArrayList<>(variables(code, end));
      later.addAll(variables(code, end + next.sizeInBytes()));
      Optional<LocalVariable> declared =
          later.stream()
              .filter(each -> next instanceof StoreInstruction store && store.slot() == each.slot())
              .findFirst();
      var site =
          new Site(
              instructions.get(Math.max(i - 1, 0)),
              instruction,
              next,
              method.methodTypeSymbol().returnType(),
              variables(code, offset),
              declared);
      // The compiler generates the methods that belong to the declaration of a record or enum.
      if (!lines.get(i).matches("(\\w+ )*(record|enum) [A-Z].*")) {
        for (var each : site.mutations().entrySet()) {
          add(
              place + " | " + lines.get(i) + " | " + each.getKey(),
              new Mutation(type, method, i, each.getValue()));
        }
      }
      offset = end;
    }
  }

  private static List<LocalVariable> variables(CodeAttribute code, int offset) {
    return code.elementStream()
        .filter(LocalVariable.class::isInstance)
        .map(LocalVariable.class::cast)
        .filter(variable -> code.labelToBci(variable.startScope()) <= offset)
        .filter(variable -> offset < code.labelToBci(variable.endScope()))
        .toList();
  }

  private void add(String id, Mutation mutation) {
    String unique = id;
    for (int number = 2; mutations.containsKey(unique); number++) {
      unique = id + " #" + number;
    }
    mutations.put(unique, mutation);
  }

  /** Loads the solution without a mutation, but with the {@link LoopGuard}. */
  Class<?> original() throws ClassNotFoundException {
    return load(Map.of());
  }

  Class<?> mutant(String id) throws ClassNotFoundException {
    Mutation mutation = requireNonNull(mutations.get(id), id);
    ClassModel type = mutation.method().parent().orElseThrow();
    CodeTransform replace =
        new CodeTransform() {
          private int index;

          @Override
          public void accept(CodeBuilder code, CodeElement element) {
            if (element instanceof Instruction && index++ == mutation.index()) {
              mutation.code().accept(code);
            } else if (!(element instanceof LocalVariable
                || element instanceof LocalVariableType)) {
              // Debug information about variables is invalid if their code has become unreachable.
              code.with(element);
            }
          }
        };
    byte[] bytes =
        FILES.transformClass(
            type, ClassTransform.transformingMethodBodies(mutation.method()::equals, replace));
    return load(Map.of(mutation.type(), bytes));
  }

  private Class<?> load(Map<String, byte[]> changed) throws ClassNotFoundException {
    ClassLoader loader =
        new ClassLoader(PARENT) {
          @Override
          protected Class<?> loadClass(String type, boolean resolve) throws ClassNotFoundException {
            byte[] bytes = changed.getOrDefault(type, classes.get(type));
            if (bytes == null) {
              return super.loadClass(type, resolve);
            }
            byte[] guarded =
                FILES.transformClass(
                    FILES.parse(bytes),
                    ClassTransform.transformingMethodBodies(
                        CodeTransform.ofStateful(LoopGuard::new)));
            return defineClass(type, guarded, 0, guarded.length);
          }
        };
    // Reflection links and verifies the classes, so invalid bytecode cannot count as a killed
    // mutant.
    for (String type : classes.keySet()) {
      var _ = Class.forName(type, false, loader).getDeclaredConstructors();
    }
    return Class.forName(name, false, loader);
  }
}
