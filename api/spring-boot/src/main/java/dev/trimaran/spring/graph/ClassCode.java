package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * The fields that the methods of a class and its superclasses read and write, according to their
 * class files. Methods with the same signature count as one, and so do fields with the same name.
 */
final class ClassCode {
  static final String HASH_CODE = "hashCode()I";

  /** The classes whose hash codes are the same in every JVM. A switch hashes strings too. */
  private static final Pattern PORTABLE =
      Pattern.compile("java/(lang/(String|Integer|Long|Double|Float|Boolean)|util/(UUID|Locale))");

  /** The effects of one method, or of several. */
  static final class Effects {
    final Set<String> reads = new HashSet<>();
    final Set<String> writes = new LinkedHashSet<>();

    /** The fields that may receive a value other than 0, false or null. */
    final Set<String> fills = new HashSet<>();

    final Set<String> calls = new HashSet<>();
    boolean hashes;

    /** Whether the code uses a class or a static object, whose hash code no field reveals. */
    boolean usesStatics;

    /**
     * Whether a method does more than return a field, or assign its parameters to fields, each once
     * and in order.
     */
    private boolean computes;
  }

  /** The direct effects of each method, by its name and descriptor. */
  final Map<String, Effects> methods = new HashMap<>();

  private final Set<String> owners = new HashSet<>();

  ClassCode(Class<?> type) {
    List<Class<?>> hierarchy = hierarchy(type);
    hierarchy.forEach(each -> owners.add(Type.getInternalName(each)));
    hierarchy.forEach(this::scan);
  }

  /** Returns a class and its superclasses, except for the JDK's. */
  static List<Class<?>> hierarchy(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type, each -> each != null && !ClassFields.isJdk(each), Class::getSuperclass)
        .toList();
  }

  static boolean mentionsHash(String name) {
    return name.toLowerCase(Locale.ROOT).contains("hash");
  }

  /** A getter such as {@code getFileHash} returns data. */
  private static boolean isHashFunction(String name, String descriptor) {
    return mentionsHash(name)
        && (descriptor.endsWith(")I") || descriptor.endsWith(")J"))
        && !(name.startsWith("get") && descriptor.startsWith("()"));
  }

  private void scan(Class<?> type) {
    var visitor =
        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return new Scanner(methods.computeIfAbsent(name + descriptor, key -> new Effects()));
          }
        };
    try (InputStream file = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
      new ClassReader(file).accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    } catch (IOException | IllegalArgumentException _) {
      // A generated class has no class file. HashUse then judges it by its fields.
    }
  }

  /**
   * Returns the effects of methods and of the class's own methods that they call. Calls of
   * constructors and of {@code hashCode} are not followed.
   */
  Effects effectsOf(String... roots) {
    var sum = new Effects();
    Deque<String> pending = new ArrayDeque<>(List.of(roots));
    while (!pending.isEmpty()) {
      String name = pending.remove();
      Effects method = methods.get(name);
      if (method != null && !sum.calls.contains(name)) {
        sum.calls.add(name);
        sum.reads.addAll(method.reads);
        sum.writes.addAll(method.writes);
        sum.fills.addAll(method.fills);
        sum.hashes |= method.hashes;
        sum.usesStatics |= method.usesStatics;
        pending.addAll(method.calls);
      }
    }
    return sum;
  }

  /** Returns whether a record's canonical constructor does only what a generated one does. */
  static boolean onlyAssigns(Constructor<?> canonical) {
    Class<?> type = canonical.getDeclaringClass();
    List<String> components = ClassFields.of(type).all().stream().map(Field::getName).toList();
    return new ClassCode(type).onlyAssigns(canonical, components);
  }

  /** Returns whether a constructor or a setter only assigns its parameters to the given fields. */
  boolean onlyAssigns(Executable code, List<String> fields) {
    return onlyMoves(code, Set.of(), fields);
  }

  boolean onlyReturns(Method getter, String field) {
    return onlyMoves(getter, Set.of(field), List.of());
  }

  private boolean onlyMoves(Executable code, Set<String> reads, List<String> writes) {
    Effects effects =
        methods.get(
            code instanceof Method method
                ? method.getName() + Type.getMethodDescriptor(method)
                : "<init>" + Type.getConstructorDescriptor((Constructor<?>) code));
    return effects != null
        && !effects.computes
        && effects.reads.equals(reads)
        && List.copyOf(effects.writes).equals(writes);
  }

  private final class Scanner extends MethodVisitor {
    private final Effects effects;

    /** Whether the preceding instruction pushed 0, false or null. */
    private boolean isZero;

    private int lastParameter;
    private int lastVariable;

    Scanner(Effects effects) {
      super(SpringAsmInfo.ASM_VERSION);
      this.effects = effects;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      boolean isMove =
          (opcode == Opcodes.PUTFIELD && lastVariable > 0)
              || (opcode == Opcodes.GETFIELD && effects.reads.isEmpty());
      effects.computes |= !isMove || !owners.contains(owner);
      if (opcode == Opcodes.GETSTATIC) {
        effects.usesStatics |= descriptor.startsWith("L") && !PORTABLE.matcher(descriptor).find();
      } else if (opcode == Opcodes.GETFIELD && owners.contains(owner)) {
        effects.reads.add(name);
      } else if (opcode == Opcodes.PUTFIELD && owners.contains(owner)) {
        effects.writes.add(name);
        if (!isZero) {
          effects.fills.add(name);
        }
      }
      isZero = false;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      boolean isBase = owner.equals("java/lang/Record") || owner.equals("java/lang/Object");
      effects.computes |= !isBase || !name.equals("<init>");
      if (owners.contains(owner)
          && !name.equals("<init>")
          && !HASH_CODE.equals(name + descriptor)) {
        effects.calls.add(name + descriptor);
      } else if (isHashFunction(name, descriptor)) {
        boolean isOwnIdentity = opcode == Opcodes.INVOKESPECIAL && owner.equals("java/lang/Object");
        effects.hashes |= !isOwnIdentity && !PORTABLE.matcher(owner).matches();
      }
      effects.usesStatics |= descriptor.endsWith(")Ljava/lang/Class;");
      isZero = false;
    }

    /** Lambdas and the generated methods of records name their targets as handles. */
    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      effects.computes = true;
      for (Object argument : arguments) {
        if (argument instanceof Handle target) {
          if (target.getTag() == Opcodes.H_GETFIELD) {
            effects.reads.add(target.getName());
          } else {
            visitMethodInsn(
                Opcodes.INVOKEDYNAMIC,
                target.getOwner(),
                target.getName(),
                target.getDesc(),
                false);
          }
        }
      }
      isZero = false;
    }

    @Override
    public void visitLdcInsn(Object constant) {
      effects.computes = true;
      effects.usesStatics |= constant instanceof Type;
      isZero = false;
    }

    @Override
    public void visitInsn(int opcode) {
      effects.computes |= opcode < Opcodes.IRETURN || opcode > Opcodes.RETURN;
      isZero =
          opcode == Opcodes.ICONST_0 || opcode == Opcodes.LCONST_0 || opcode == Opcodes.ACONST_NULL;
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
      effects.computes = true;
      isZero = false;
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
      effects.computes = true;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
      lastVariable = variable;
      if (variable > 0) {
        effects.computes |= opcode >= Opcodes.ISTORE || variable <= lastParameter;
        lastParameter = variable;
      }
      isZero = false;
    }

    @Override
    public void visitLabel(Label jumpTarget) {
      effects.computes = true;
      isZero = false;
    }
  }
}
