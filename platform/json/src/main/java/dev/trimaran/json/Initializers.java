package dev.trimaran.json;

import static java.lang.constant.ConstantDescs.INIT_NAME;

import dev.trimaran.base.reflect.ClassFields;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.MethodHandleDesc;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.exc.MismatchedInputException;

/**
 * Computes the default of a field that a stored object lacks. The first of these supplies it:
 *
 * <ol>
 *   <li>the method that Lombok generates for {@code @Builder.Default};
 *   <li>a constructor without parameters;
 *   <li>the field's initializer. The compiler copies it into each constructor, where an argument
 *       may overwrite its result, so it is taken from the class file and run on its own.
 * </ol>
 */
final class Initializers {

  /** The instructions that compute the initial value of each field that a class declares. */
  private static final ClassValue<Map<String, List<Instruction>>> CODE =
      new ClassValue<>() {
        @Override
        protected Map<String, List<Instruction>> computeValue(Class<?> type) {
          return find(type);
        }
      };

  private static final ClassValue<Map<String, Method>> BUILDER_DEFAULTS =
      new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
          Map<String, Method> methods = new HashMap<>();
          Stream.of(type.getDeclaredMethods())
              .filter(each -> each.getName().startsWith(BUILDER_PREFIX) && each.trySetAccessible())
              .forEach(
                  each -> methods.put(each.getName().substring(BUILDER_PREFIX.length()), each));
          return methods;
        }
      };

  private static final String BUILDER_PREFIX = "$default$";

  private Initializers() {}

  static boolean hasBuilderDefault(Field field) {
    return BUILDER_DEFAULTS.get(field.getDeclaringClass()).containsKey(field.getName());
  }

  static boolean exist(Field field) {
    return CODE.get(field.getDeclaringClass()).containsKey(field.getName());
  }

  /** Returns whether a field's initializer is a static field, such as an enum constant. */
  static boolean isConstant(Field field) {
    List<Instruction> code = CODE.get(field.getDeclaringClass()).get(field.getName());
    return code != null && code.size() == 1 && code.getFirst().opcode() == Opcode.GETSTATIC;
  }

  /** Returns a new default value, or null if the field has none. */
  static @Nullable Object run(Class<?> owner, Field field, DeserializationContext context) {
    try {
      Method builder = BUILDER_DEFAULTS.get(field.getDeclaringClass()).get(field.getName());
      if (builder != null) {
        return builder.invoke(null);
      }
      for (Constructor<?> constructor : owner.getDeclaredConstructors()) {
        if (constructor.getParameterCount() == 0 && constructor.trySetAccessible()) {
          try {
            return ClassFields.get(field, constructor.newInstance());
          } catch (InvocationTargetException e) {
            break; // The constructor exists only to forbid its use.
          }
        }
      }
      List<Instruction> code = CODE.get(field.getDeclaringClass()).get(field.getName());
      return code == null ? null : evaluate(code, field);
    } catch (VirtualMachineError e) {
      throw e;
    } catch (Throwable e) {
      throw MismatchedInputException.from(
              context.getParser(),
              owner,
              """
              the stored %1$s lacks %2$s, whose initializer cannot be run: give the class a \
              constructor without parameters, as in private %1$s() {}\
              """
                  .formatted(owner.getSimpleName(), field.getName()))
          .withCause(e);
    }
  }

  /** Runs constants, static fields and calls. Anything else needs the object or a real method. */
  private static @Nullable Object evaluate(List<Instruction> code, Field field) throws Throwable {
    Initializers.class.getModule().addReads(field.getDeclaringClass().getModule());
    var lookup = MethodHandles.privateLookupIn(field.getDeclaringClass(), MethodHandles.lookup());
    List<@Nullable Object> stack = new ArrayList<>();
    for (Instruction instruction : code) {
      switch (instruction) {
        case ConstantInstruction constant ->
            stack.add(constant.constantValue().resolveConstantDesc(lookup));
        case FieldInstruction read when read.opcode() == Opcode.GETSTATIC ->
            call(
                MethodHandleDesc.ofField(
                        Kind.STATIC_GETTER,
                        read.owner().asSymbol(),
                        read.name().stringValue(),
                        read.typeSymbol())
                    .resolveConstantDesc(lookup),
                stack);
        case InvokeInstruction invoke -> call(target(invoke).resolveConstantDesc(lookup), stack);
        case NewObjectInstruction _, TypeCheckInstruction _ -> {}
        case Instruction copy when copy.opcode() == Opcode.DUP -> {} // It follows a NEW.
        default -> throw new UnsupportedOperationException(instruction.opcode().name());
      }
    }
    if (stack.size() != 1) {
      throw new UnsupportedOperationException("the initializer is not a single expression");
    }
    call(MethodHandles.identity(field.getType()), stack);
    return stack.getFirst();
  }

  private static MethodHandleDesc target(InvokeInstruction invoke) {
    if (invoke.name().equalsString(INIT_NAME)) {
      return MethodHandleDesc.ofConstructor(
          invoke.owner().asSymbol(), invoke.typeSymbol().parameterArray());
    }
    Kind onInstance = invoke.isInterface() ? Kind.INTERFACE_VIRTUAL : Kind.VIRTUAL;
    Kind onClass = invoke.isInterface() ? Kind.INTERFACE_STATIC : Kind.STATIC;
    return MethodHandleDesc.ofMethod(
        invoke.opcode() == Opcode.INVOKESTATIC ? onClass : onInstance,
        invoke.owner().asSymbol(),
        invoke.name().stringValue(),
        invoke.typeSymbol());
  }

  /** Replaces the arguments on the stack with the result. The code has an int for each boolean. */
  private static void call(MethodHandle target, List<@Nullable Object> stack) throws Throwable {
    int count = target.type().parameterCount();
    List<@Nullable Object> arguments = stack.subList(stack.size() - count, stack.size());
    Object result =
        MethodHandles.explicitCastArguments(
                target.asFixedArity(), MethodType.genericMethodType(count))
            .invokeWithArguments(arguments.toArray());
    arguments.clear();
    stack.add(result);
  }

  private static Map<String, List<Instruction>> find(Class<?> type) {
    Map<String, List<Instruction>> found = new HashMap<>();
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      if (in != null) {
        ClassModel model = ClassFile.of().parse(in.readAllBytes());
        for (MethodModel method : model.methods()) {
          if (method.methodName().equalsString(INIT_NAME)) {
            method.code().ifPresent(code -> find(model, code, found));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  /** Collects the assignments of a constructor that do not depend on its parameters. */
  private static void find(ClassModel model, CodeModel code, Map<String, List<Instruction>> found) {
    List<Instruction> statement = new ArrayList<>();
    boolean isAfterSuper = false;
    for (CodeElement element : code) {
      if (isAfterSuper && element instanceof BranchInstruction && usesParameter(statement)) {
        return;
      } else if (element instanceof FieldInstruction store && store.opcode() == Opcode.PUTFIELD) {
        if (store.owner().equals(model.thisClass()) && !usesParameter(statement)) {
          // The first instruction loads the object.
          found.putIfAbsent(store.name().stringValue(), statement.stream().skip(1).toList());
        }
        statement.clear();
      } else if (!isAfterSuper
          && element instanceof InvokeInstruction call
          && call.name().equalsString(INIT_NAME)
          && model.superclass().filter(call.owner()::equals).isPresent()) {
        isAfterSuper = true;
        statement.clear();
      } else if (element instanceof Instruction instruction) {
        statement.add(instruction);
      }
    }
  }

  private static boolean usesParameter(List<Instruction> code) {
    return code.stream().anyMatch(each -> each instanceof LoadInstruction load && load.slot() > 0);
  }
}
