package dev.trimaran.learn.mutation;

import static java.lang.constant.ConstantDescs.CD_List;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One instruction in its context, and the mutation operators that apply to it.
 *
 * @param variables the source code's local variables that are in scope at the instruction
 * @param declared the variable that the next instruction assigns, unless the compiler generated it
 */
record Site(
    Instruction previous,
    Instruction instruction,
    Instruction next,
    ClassDesc returnType,
    List<LocalVariable> variables,
    Optional<LocalVariable> declared) {

  private static final Map<String, String> NEGATED =
      pairs("EQ", "NE", "LT", "GE", "GT", "LE", "NULL", "NONNULL");
  private static final Map<String, String> BOUNDARY = pairs("LT", "LE", "GT", "GE");
  private static final Map<String, String> ARITHMETIC =
      pairs("ADD", "SUB", "MUL", "DIV", "AND", "OR", "SHL", "SHR");

  private static Map<String, String> pairs(String... names) {
    Map<String, String> opposite = new LinkedHashMap<>();
    for (int i = 0; i < names.length; i++) {
      opposite.put(names[i], names[i ^ 1]);
    }
    return opposite;
  }

  /** Returns the code that replaces the instruction in each mutant, by description. */
  Map<String, Consumer<CodeBuilder>> mutations() {
    Map<String, Consumer<CodeBuilder>> all = new LinkedHashMap<>();
    switch (instruction) {
      case BranchInstruction branch -> condition(branch, all);
      case OperatorInstruction operator -> arithmetic(operator, all);
      case ConstantInstruction constant -> constant(constant, all);
      case InvokeInstruction call -> call(call, all);
      case FieldInstruction field -> field(field, all);
      case ReturnInstruction exit -> result(exit, all);
      case IncrementInstruction step -> {
        all.put("increment removed", CodeBuilder::nop);
        all.put("increment negated", code -> code.iinc(step.slot(), -step.constant()));
      }
      case StoreInstruction store ->
          variables.stream()
              .filter(variable -> variable.slot() == store.slot())
              .forEach(variable ->
                  all.put(
                      "assignment to " + variable.name() + " removed",
                      code -> pop(code, store.typeKind())));
      default -> {}
    }
    return all;
  }

  private void condition(BranchInstruction branch, Map<String, Consumer<CodeBuilder>> all) {
    String name = branch.opcode().name();
    if (!name.startsWith("IF") || isGeneratedGuard(previous, branch)) {
      return;
    }
    String test = name.replaceFirst("IF(_.CMP)?", "");
    String prefix = name.substring(0, name.length() - test.length());
    all.put(
        "condition negated",
        code -> code.branch(Opcode.valueOf(prefix + NEGATED.get(test)), branch.target()));
    if (BOUNDARY.containsKey(test)) {
      all.put(
          "boundary moved",
          code -> code.branch(Opcode.valueOf(prefix + BOUNDARY.get(test)), branch.target()));
    }
    Consumer<CodeBuilder> discard = prefix.contains("CMP") ? CodeBuilder::pop2 : CodeBuilder::pop;
    all.put("jump never taken", discard);
    all.put("jump always taken", discard.andThen(code -> code.goto_(branch.target())));
  }

  /** Detects the test of the constant {@code true} that javac emits for a record pattern. */
  private static boolean isGeneratedGuard(Instruction first, Instruction second) {
    return first.opcode() == Opcode.ICONST_1 && second.opcode() == Opcode.IFEQ;
  }

  private static void arithmetic(
      OperatorInstruction operator, Map<String, Consumer<CodeBuilder>> all) {
    String type = operator.opcode().name().substring(0, 1);
    String name = operator.opcode().name().substring(1);
    String other = name.equals("REM") ? "DIV" : ARITHMETIC.get(name);
    if (other != null) {
      all.put(
          name + " -> " + other,
          code -> code.with(OperatorInstruction.of(Opcode.valueOf(type + other))));
    } else if (name.equals("NEG")) {
      all.put("minus sign removed", CodeBuilder::nop);
    }
  }

  private void constant(ConstantInstruction constant, Map<String, Consumer<CodeBuilder>> all) {
    if (isGeneratedGuard(constant, next)
        || (next instanceof StoreInstruction && declared.isEmpty())) {
      return;
    }
    for (int change : new int[] {1, -1}) {
      if (constant.constantValue() instanceof Long value) {
        all.put(value + " -> " + (value + change), code -> code.loadConstant(value + change));
      } else if (constant.constantValue() instanceof Integer value
          && (value >> 1 != 0 || value + change == 1 - value || isUsedAsNumber())) {
        all.put(value + " -> " + (value + change), code -> code.loadConstant(value + change));
      }
    }
  }

  /** Distinguishes the numbers 0 and 1 from {@code false} and {@code true}, where possible. */
  private boolean isUsedAsNumber() {
    return switch (next) {
      case OperatorInstruction _ -> true;
      case BranchInstruction branch -> branch.opcode().name().matches("IF_ICMP[LG].");
      case FieldInstruction field ->
          field.opcode() == Opcode.PUTFIELD && field.typeSymbol().equals(CD_int);
      case InvokeInstruction call -> call.type().stringValue().contains("I)");
      default -> declared.filter(variable -> variable.typeSymbol().equals(CD_int)).isPresent();
    };
  }

  private void call(InvokeInstruction call, Map<String, Consumer<CodeBuilder>> all) {
    String name = call.name().stringValue();
    MethodTypeDesc type = call.typeSymbol();
    TypeKind result = TypeKind.from(type.returnType());
    boolean unused = next.opcode() == Opcode.POP || next.opcode() == Opcode.POP2;
    if (call.owner().name().equalsString("java/lang/Math") && name.matches("min|max")) {
      all.put(name + " -> first argument", code -> pop(code, result));
      all.put(
          name + " -> second argument",
          code -> {
            int slot = code.allocateLocal(result);
            pop(code.storeLocal(result, slot), result);
            code.loadLocal(result, slot);
          });
    } else if ((result == TypeKind.VOID || unused) && !name.matches("<init>|requireNonNull")) {
      all.put(
          "call of " + name + " removed",
          code -> {
            type.parameterList().reversed().forEach(each -> pop(code, TypeKind.from(each)));
            if (call.opcode() != Opcode.INVOKESTATIC) {
              code.pop();
            }
            // The next instruction discards the result, so only its size matters.
            for (int i = 0; i < result.slotSize(); i++) {
              code.iconst_0();
            }
          });
    }
  }

  private static void field(FieldInstruction field, Map<String, Consumer<CodeBuilder>> all) {
    String name = field.name().stringValue();
    ClassDesc type = field.typeSymbol();
    if (field.opcode() == Opcode.PUTFIELD) {
      all.put("assignment to " + name + " removed", code -> pop(code, TypeKind.from(type)).pop());
    } else if (field.opcode() == Opcode.GETSTATIC && field.owner().asSymbol().equals(type)) {
      for (Object other : enumConstants(field.owner().asInternalName())) {
        if (other instanceof Enum<?> constant && !constant.name().equals(name)) {
          all.put(
              name + " -> " + constant.name(), code -> code.getstatic(type, constant.name(), type));
        }
      }
    }
  }

  private static Object[] enumConstants(String internalName) {
    try {
      Class<?> type = Class.forName(internalName.replace('/', '.'));
      return type.isEnum() ? type.getEnumConstants() : new Object[0];
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  private void result(ReturnInstruction exit, Map<String, Consumer<CodeBuilder>> all) {
    if (previous instanceof ConstantInstruction) {
      return;
    }
    ClassDesc optional = ClassDesc.of(Optional.class.getName());
    if (returnType.equals(CD_boolean)) {
      all.put("returns false", code -> code.pop().iconst_0().with(exit));
      all.put("returns true", code -> code.pop().iconst_1().with(exit));
    } else if (exit.typeKind() == TypeKind.INT) {
      all.put("returns one more", code -> code.iconst_1().iadd().with(exit));
    } else if (exit.typeKind() == TypeKind.LONG) {
      all.put("returns one more", code -> code.lconst_1().ladd().with(exit));
    } else if (returnType.equals(CD_List) || returnType.equals(optional)) {
      boolean list = returnType.equals(CD_List);
      String factory = list ? "of" : "empty";
      MethodTypeDesc type = MethodTypeDesc.of(returnType);
      if (!(previous instanceof InvokeInstruction call
          && call.name().equalsString(factory)
          && call.typeSymbol().equals(type))) {
        all.put(
            "returns empty",
            code -> code.pop().invokestatic(returnType, factory, type, list).with(exit));
      }
    } else if (exit.typeKind() == TypeKind.REFERENCE) {
      all.put("returns null", code -> code.pop().aconst_null().with(exit));
    }
  }

  private static CodeBuilder pop(CodeBuilder code, TypeKind kind) {
    return kind.slotSize() == 2 ? code.pop2() : code.pop();
  }
}
