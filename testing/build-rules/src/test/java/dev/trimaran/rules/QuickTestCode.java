package dev.trimaran.rules;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Name;
import org.junit.jupiter.api.condition.OS;

/**
 * Finds the test code that one quick test class can run on one operating system, including its
 * fixtures.
 *
 * <p>The sources are parsed but not compiled, so the search goes by names and may find too much. A
 * class is reached when reached code names it. A method or constant of such a class is reached when
 * reached code uses its name. Constructors, other fields, and annotated methods, which JUnit or a
 * supertype calls, are reached with their class.
 */
final class QuickTestCode extends TreeScanner<Void, SourceFile> {
  private static final Pattern SLOW =
      Pattern.compile(
          "@([\\w.]+\\.)?Tag\\((value = )?\"(slow|older-releases|variants|mutants)\"\\)");
  private static final Pattern TEST =
      Pattern.compile("@([\\w.]+\\.)?(\\w*Test|TestFactory|TestTemplate)\\b");

  /** A declaration and its file. */
  record Code(SourceFile file, Tree tree) {}

  private final Map<String, Code> classes;
  private final OS system;
  private final Set<Tree> reachedClasses = new HashSet<>();
  private final Map<Tree, ClassTree> owners = new HashMap<>();

  /** The names in use. {@code a.B.c} adds both {@code B.c} and {@code .c}. */
  private final Set<String> names = new HashSet<>();

  private final Set<String> resolvedNames = new HashSet<>();
  private final List<Code> candidates = new ArrayList<>();

  private QuickTestCode(Map<String, Code> classes, OS system) {
    this.classes = classes;
    this.system = system;
  }

  /**
   * Returns the methods, fields and initializers that a test class reaches.
   *
   * @param classes the top-level classes of all tests and fixtures, by qualified name
   */
  static List<Code> of(Code test, Map<String, Code> classes, OS system) {
    return new QuickTestCode(classes, system).search(test);
  }

  private List<Code> search(Code test) {
    List<Code> reached = new ArrayList<>();
    enterTest(test);
    while (true) {
      List<Code> next = candidates.stream().filter(code -> isUsed(code.tree())).toList();
      if (next.isEmpty()) {
        return reached;
      }
      candidates.removeAll(new HashSet<>(next));
      for (Code code : next) {
        if (code.tree() instanceof ClassTree) {
          enter(code, false);
        } else {
          reached.add(code);
          scan(code.tree(), code.file());
        }
      }
    }
  }

  /** A subclass inherits the tags of its supertypes, but not their operating system conditions. */
  private void enterTest(Code test) {
    if (runs(((ClassTree) test.tree()).getModifiers())
        && withSupertypes(test)
            .noneMatch(type -> isSlow(((ClassTree) type.tree()).getModifiers()))) {
      enter(test, true);
    }
  }

  private void enter(Code type, boolean runsTests) {
    for (Code owner : withSupertypes(type).toList()) {
      if (reachedClasses.add(owner.tree())) {
        for (Tree member : ((ClassTree) owner.tree()).getMembers()) {
          owners.put(member, (ClassTree) owner.tree());
          offer(new Code(owner.file(), member), runsTests);
        }
      }
    }
  }

  private void offer(Code member, boolean runsTests) {
    switch (member.tree()) {
      case MethodTree method when TEST.matcher(method.getModifiers().toString()).find() -> {
        if (runsTests && runs(method.getModifiers())) {
          candidates.add(member);
          // A @MethodSource has the name of its test by default.
          addSimple(method.getName().toString(), member.file());
        }
      }
      case ClassTree nested when nested.getModifiers().toString().contains("@Nested") -> {
        if (runsTests) {
          enterTest(member);
        }
      }
      default -> candidates.add(member);
    }
  }

  private boolean isUsed(Tree member) {
    return switch (member) {
      case ClassTree type -> isNamed(type, type.getSimpleName(), type.getModifiers());
      case MethodTree method ->
          method.getReturnType() == null
              || method.getName().contentEquals("main")
              || !method.getModifiers().getAnnotations().isEmpty()
              || isNamed(method, method.getName(), method.getModifiers());
      case VariableTree field when field.getInitializer() instanceof LiteralTree ->
          isNamed(field, field.getName(), field.getModifiers());
      default -> true;
    };
  }

  private boolean isNamed(Tree member, Name name, ModifiersTree modifiers) {
    ClassTree owner = Objects.requireNonNull(owners.get(member));
    if (modifiers.getFlags().contains(Modifier.STATIC) && !owners.containsKey(owner)) {
      return names.contains(owner.getSimpleName() + "." + name);
    }
    return names.contains(name.toString()) || names.contains("." + name);
  }

  /**
   * A simple name can be a class, or a static member that the file declares, inherits or imports.
   */
  private void addSimple(String name, SourceFile file) {
    if (!resolvedNames.add(file.path() + ":" + name)) {
      return;
    }
    names.add(name);
    resolve(name, file).forEach(type -> enter(type, false));
    Stream<Code> declared =
        file.unit().getTypeDecls().stream()
            .filter(ClassTree.class::isInstance)
            .map(type -> new Code(file, type));
    Stream.concat(declared, resolve(name, file))
        .flatMap(this::withSupertypes)
        .forEach(type -> names.add(((ClassTree) type.tree()).getSimpleName() + "." + name));
  }

  private void addQualified(Tree qualifier, Name name) {
    names.add("." + name);
    if (qualifier instanceof IdentifierTree simple) {
      names.add(simple.getName() + "." + name);
    } else if (qualifier instanceof MemberSelectTree select) {
      names.add(select.getIdentifier() + "." + name);
    }
  }

  private static boolean isSlow(ModifiersTree modifiers) {
    return SLOW.matcher(modifiers.toString()).find();
  }

  private boolean runs(ModifiersTree modifiers) {
    for (AnnotationTree annotation : modifiers.getAnnotations()) {
      String text = annotation.toString().replaceAll("\"[^\"]*\"", "");
      boolean isNamed = text.contains(system.name());
      boolean namesAny = Stream.of(OS.values()).anyMatch(os -> text.contains(os.name()));
      if ((text.contains("EnabledOnOs(") && namesAny && !isNamed)
          || (text.contains("DisabledOnOs(") && isNamed && !text.contains("architectures"))) {
        return false;
      }
    }
    return !isSlow(modifiers);
  }

  private Stream<Code> withSupertypes(Code code) {
    var type = (ClassTree) code.tree();
    Stream<Code> supertypes =
        Stream.concat(
                Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
            .flatMap(parent -> resolve(parent.toString().replaceFirst("<.*", ""), code.file()));
    return Stream.concat(Stream.of(code), supertypes.flatMap(this::withSupertypes));
  }

  /** Returns the top-level class that has the name, or from which the name is imported. */
  private Stream<Code> resolve(String name, SourceFile file) {
    for (ImportTree line : file.unit().getImports()) {
      if (line.getQualifiedIdentifier() instanceof MemberSelectTree imported
          && imported.getIdentifier().contentEquals(name)) {
        return lookUp(imported.toString(), imported.getExpression().toString());
      }
    }
    return lookUp(name, file.unit().getPackageName() + "." + name);
  }

  private Stream<Code> lookUp(String... qualifiedNames) {
    return Stream.of(qualifiedNames).flatMap(name -> Stream.ofNullable(classes.get(name)));
  }

  @Override
  public Void visitIdentifier(IdentifierTree identifier, SourceFile file) {
    addSimple(identifier.getName().toString(), file);
    return super.visitIdentifier(identifier, file);
  }

  @Override
  public Void visitMemberSelect(MemberSelectTree select, SourceFile file) {
    addQualified(select.getExpression(), select.getIdentifier());
    if (Character.isUpperCase(select.getIdentifier().charAt(0))) {
      lookUp(select.toString()).forEach(type -> enter(type, false));
    }
    return super.visitMemberSelect(select, file);
  }

  @Override
  public Void visitMemberReference(MemberReferenceTree reference, SourceFile file) {
    addQualified(reference.getQualifierExpression(), reference.getName());
    return super.visitMemberReference(reference, file);
  }

  @Override
  public Void visitAnnotation(AnnotationTree annotation, SourceFile file) {
    if (annotation.getAnnotationType().toString().endsWith("MethodSource")) {
      Stream.of(annotation.toString().split("\\W+")).forEach(name -> addSimple(name, file));
    }
    return super.visitAnnotation(annotation, file);
  }
}
