package dev.trimaran.rules;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePathScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.lang.model.element.Modifier;

/** Files, methods, parameter lists and lines stay small. */
final class SizeLimits implements SourceRule {

  static final int FILE_LINES = 600;
  static final int METHOD_LINES = 70;
  static final int PARAMETERS = 5;
  static final int PARAMETERS_INSIDE_A_PACKAGE = 8;
  static final int LINE_COLUMNS = 110;

  @Override
  public List<String> violations(SourceFile file) {
    List<String> found = new ArrayList<>();
    List<String> lines = file.text().lines().toList();
    if (lines.size() > FILE_LINES) {
      found.add(
          String.format(
              Locale.ROOT,
              "%s: %d lines in a file, %d allowed",
              file.path(),
              lines.size(),
              FILE_LINES));
    }
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.length() > LINE_COLUMNS && !line.startsWith("import ")) {
        found.add(
            String.format(
                Locale.ROOT, "%s:%d: a line of %d columns", file.path(), i + 1, line.length()));
      }
    }
    new MethodScanner(file, found).scan(file.unit(), null);
    return found;
  }

  private static final class MethodScanner extends TreePathScanner<Void, Void> {

    private final SourceFile file;
    private final List<String> found;

    MethodScanner(SourceFile file, List<String> found) {
      this.file = file;
      this.found = found;
    }

    @Override
    public Void visitMethod(MethodTree method, Void nothing) {
      long lines = file.lines(method);
      if (lines > METHOD_LINES) {
        found.add(
            String.format(
                Locale.ROOT,
                "%s: %s has %d lines, %d allowed",
                file.at(method),
                method.getName(),
                lines,
                METHOD_LINES));
      }
      int parameters = method.getParameters().size();
      int allowed = isOffered(method) ? PARAMETERS : PARAMETERS_INSIDE_A_PACKAGE;
      if (parameters > allowed && !isRecordConstructor(method) && !isOverride(method)) {
        found.add(
            String.format(
                Locale.ROOT,
                "%s: %s takes %d parameters, %d allowed",
                file.at(method),
                method.getName(),
                parameters,
                allowed));
      }
      return super.visitMethod(method, nothing);
    }

    /** Whether another package may call it. */
    private boolean isOffered(MethodTree method) {
      Set<Modifier> modifiers = method.getModifiers().getFlags();
      boolean inInterface =
          getCurrentPath().getParentPath().getLeaf().getKind() == Tree.Kind.INTERFACE;
      return modifiers.contains(Modifier.PUBLIC)
          || modifiers.contains(Modifier.PROTECTED)
          || (inInterface && !modifiers.contains(Modifier.PRIVATE));
    }

    /** An override inherits its parameters, so the rule applies to the original declaration. */
    private static boolean isOverride(MethodTree method) {
      return method.getModifiers().getAnnotations().stream()
          .anyMatch(annotation -> annotation.getAnnotationType().toString().equals("Override"));
    }

    private boolean isRecordConstructor(MethodTree method) {
      Tree owner = getCurrentPath().getParentPath().getLeaf();
      return method.getReturnType() == null
          && owner instanceof ClassTree type
          && type.getKind() == Tree.Kind.RECORD;
    }
  }
}
