package dev.trimaran.rules;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Timeouts exist only to stop hung tests, so no timeout may be shorter than the default. A shorter
 * timeout would make the test depend on the machine's speed. A test may repeat the default to run
 * on a separate thread, which also stops a hung test that ignores interrupts.
 */
final class ShortTimeouts implements SourceRule {
  private static final long DEFAULT_SECONDS = 300;

  @Override
  public List<String> violations(SourceFile file) {
    List<String> found = new ArrayList<>();
    // The samples are built without the default, and the runner's test needs timeouts that expire.
    if (!file.isTest()
        || file.isIn("testing/samples")
        || file.path().endsWith("/testsupport/runner/RunnerTest.java")) {
      return found;
    }
    new TreeScanner<Void, Void>() {
      @Override
      public Void visitAnnotation(AnnotationTree annotation, Void nothing) {
        if (simpleName(annotation.getAnnotationType().toString()).equals("Timeout")
            && !isAllowed(annotation)) {
          found.add(
              file.at(annotation)
                  + ": remove @Timeout, or give it a literal above the default of 5 minutes");
        }
        return super.visitAnnotation(annotation, nothing);
      }

      @Override
      public Void visitMethodInvocation(MethodInvocationTree call, Void nothing) {
        if (simpleName(call.getMethodSelect().toString()).matches("assertTimeout(Preemptively)?")) {
          found.add(file.at(call) + ": rely on the default timeout, or count operations");
        }
        return super.visitMethodInvocation(call, nothing);
      }
    }.scan(file.unit(), null);
    return found;
  }

  private static boolean isAllowed(AnnotationTree timeout) {
    long value = 0;
    TimeUnit unit = TimeUnit.SECONDS;
    for (ExpressionTree argument : timeout.getArguments()) {
      ExpressionTree expression =
          argument instanceof AssignmentTree named ? named.getExpression() : argument;
      if (expression instanceof LiteralTree literal
          && literal.getValue() instanceof Number number) {
        value = number.longValue();
      } else if (argument.toString().startsWith("unit =")) {
        unit = TimeUnit.valueOf(simpleName(expression.toString()));
      }
    }
    long seconds = unit.toSeconds(value);
    return seconds > DEFAULT_SECONDS
        || (seconds == DEFAULT_SECONDS && timeout.toString().contains("SEPARATE_THREAD"));
  }

  private static String simpleName(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
