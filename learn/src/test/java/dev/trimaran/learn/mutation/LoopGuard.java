package dev.trimaran.learn.mutation;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.Set;

/**
 * Ends a mutant's endless loops by counting the backward jumps in each method call. The grader's
 * watchdog would take seconds to report such a loop, and cannot stop the thread.
 */
public final class LoopGuard implements CodeTransform {

  private static final int MAX_ITERATIONS = 100_000;

  private final Set<Label> earlier = new HashSet<>();
  private int counter;

  LoopGuard() {}

  /** Throws an error that the grader reports as a call that does not end. Called by mutants. */
  public static void check(int iterations) {
    if (iterations > MAX_ITERATIONS) {
      throw new StackOverflowError("endless loop");
    }
  }

  @Override
  public void atStart(CodeBuilder code) {
    counter = code.allocateLocal(TypeKind.INT);
    code.iconst_0().istore(counter);
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (element instanceof LabelTarget target) {
      earlier.add(target.label());
    } else if (element instanceof BranchInstruction jump && earlier.contains(jump.target())) {
      code.iinc(counter, 1)
          .iload(counter)
          .invokestatic(
              ClassDesc.of(LoopGuard.class.getName()),
              "check",
              MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int));
    }
    code.with(element);
  }
}
