package dev.trimaran.rules;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import dev.trimaran.rules.QuickTestCode.Code;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.condition.OS;

/**
 * The quick tests run on macOS and Windows too. A quick test that needs {@code /proc}, a shell or
 * another program, POSIX permissions or symbolic links must exclude the systems that lack them,
 * even if only its fixture uses them.
 */
final class PortableTests {
  private static final Pattern LINUX_TEXT = Pattern.compile("/proc(/.*)?|/dev/full");
  private static final Pattern POSIX_TEXT =
      Pattern.compile("(?s)(ba)?sh -c .*|sh|(#! ?/|/(usr/)?s?bin/|/dev/).*");
  private static final Pattern POSIX_NAME =
      Pattern.compile(
          "([gs]et)?PosixFile(Permission|Attribute)\\w*|UnixOperatingSystemMXBean"
              + "|createSymbolicLink|set(Executable|Readable|Writable)");

  /** A literal program name means an external program, because paths of JDK tools are computed. */
  private static final Pattern PROGRAM =
      Pattern.compile(
          "(new ProcessBuilder\\((List\\.of\\()?\"[^\"]*"
              + "|List\\.of\\(\"(bash|chmod|sleep|stty|tar|touch))\"");

  private PortableTests() {}

  static Set<String> violations(List<SourceFile> sources) {
    Map<String, Code> classes = new HashMap<>();
    List<Code> tests = new ArrayList<>();
    for (SourceFile file : sources) {
      if (file.isIn("testing/samples") || !(file.isTest() || file.isIn("testing/test-support"))) {
        continue;
      }
      for (Tree declaration : file.unit().getTypeDecls()) {
        if (declaration instanceof ClassTree type) {
          String name = file.unit().getPackageName() + "." + type.getSimpleName();
          classes.put(name, new Code(file, type));
          if (name.endsWith("Test")) {
            tests.add(new Code(file, type));
          }
        }
      }
    }
    Set<String> found = new TreeSet<>();
    for (OS system : List.of(OS.MAC, OS.WINDOWS)) {
      Map<Code, List<String>> places = new HashMap<>();
      for (Code test : tests) {
        for (Code code : QuickTestCode.of(test, classes, system)) {
          for (String place : places.computeIfAbsent(code, _ -> unsupportedPlaces(code, system))) {
            found.add(
                "%s: does not work on %s; make it portable, or use @DisabledOnOs in %s"
                    .formatted(place, system, ((ClassTree) test.tree()).getSimpleName()));
          }
        }
      }
    }
    return found;
  }

  private static List<String> unsupportedPlaces(Code code, OS system) {
    List<String> places = new ArrayList<>();
    new TreeScanner<Void, Void>() {
      @Override
      public Void scan(Tree tree, Void nothing) {
        if (tree != null
            && (isText(tree, LINUX_TEXT) || (system == OS.WINDOWS && needsPosix(tree)))) {
          places.add(code.file().at(tree));
        }
        return super.scan(tree, nothing);
      }
    }.scan(code.tree(), null);
    return places;
  }

  private static boolean needsPosix(Tree tree) {
    return switch (tree) {
      case IdentifierTree name -> POSIX_NAME.matcher(name.getName()).matches();
      case MemberSelectTree select -> POSIX_NAME.matcher(select.getIdentifier()).matches();
      case MemberReferenceTree reference -> POSIX_NAME.matcher(reference.getName()).matches();
      case NewClassTree _, MethodInvocationTree _ -> PROGRAM.matcher(tree.toString()).lookingAt();
      default -> isText(tree, POSIX_TEXT);
    };
  }

  private static boolean isText(Tree tree, Pattern pattern) {
    return tree instanceof LiteralTree literal
        && literal.getValue() instanceof String text
        && pattern.matcher(text).matches();
  }
}
