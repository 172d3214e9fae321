package dev.trimaran.rules;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Tests use the shared helpers for ports, waits and seeds, and only the tags that CI selects. */
final class TestConventions implements SourceRule {

  /** The start of a forbidden expression, and its replacement. */
  private static final Map<Pattern, String> FORBIDDEN =
      Map.of(
          Pattern.compile("([\\w.]*\\.)?((Thread|[A-Z]+)\\.sleep|parkNanos|onSpinWait)\\("),
          "wait with Await",
          Pattern.compile("Awaitility\\."),
          "use Await.that",
          Pattern.compile("new [\\w.]*ServerSocket\\(0\\b"),
          "take the port from FreePorts",
          Pattern.compile(
              "new (Splittable)?Random\\(\\)|(Long.getLong|Integer.getInteger)\\(\"[\\w.]*[sS]eed"),
          "take the seed from Seeds",
          Pattern.compile(
              "@Tag\\((?!(value = )?\"(slow|older-releases|variants|mutants|jdk|seeded|soak)\")"),
          "use one of the tags that CONTRIBUTING lists",
          Pattern.compile("@(Disabled\\b|EnabledIf(SystemProperty|EnvironmentVariable))"),
          "every test must run in CI");

  @Override
  public List<String> violations(SourceFile file) {
    List<String> found = new ArrayList<>();
    // The samples stand for applications, which do not have the project's test support.
    if (!file.isTest() || file.isIn("testing/samples")) {
      return found;
    }
    new TreeScanner<Void, Void>() {
      @Override
      public Void scan(Tree tree, Void nothing) {
        if (tree instanceof MethodInvocationTree
            || tree instanceof NewClassTree
            || tree instanceof AnnotationTree) {
          String text = tree.toString();
          FORBIDDEN.forEach((pattern, advice) -> {
            if (pattern.matcher(text).lookingAt()) {
              found.add(file.at(tree) + ": " + advice);
            }
          });
        }
        return super.scan(tree, nothing);
      }
    }.scan(file.unit(), null);
    return found;
  }
}
