package dev.trimaran.testsupport.runner;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The program behind {@code .ci/tests}. */
public final class Main {

  private static final int USAGE = 2;
  private static final String AUTODETECTION = "junit.jupiter.extensions.autodetection.";

  private Main() {}

  /** Takes the directory of a module's test classes, and a selection. */
  public static void main(String[] args) {
    int status;
    try {
      // As in Surefire, a static nested class is a sample that its enclosing test runs.
      var classes =
          ReflectionSupport.streamAllClassesInClasspathRoot(
                  Path.of(args[0]).toUri(), type -> true, name -> !name.contains("$"))
              .sorted(Comparator.comparing(Class::getName))
              .map(DiscoverySelectors::selectClass)
              .toList();
      status = run(classes, Selection.parse(args[1]), System.out);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      status = USAGE;
    }
    System.exit(status);
  }

  static int run(List<? extends DiscoverySelector> classes, Selection selection, PrintStream out) {
    Launcher launcher = LauncherFactory.create();
    TestPlan plan =
        launcher.discover(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(classes)
                .filters(selection)
                .configurationParameter(AUTODETECTION + "enabled", "true")
                .configurationParameter(AUTODETECTION + "include", ThreadStacks.class.getName())
                .build());
    if (selection instanceof Selection.Named named && !named.unmatched().isEmpty()) {
      throw new IllegalArgumentException("the module has no test " + named.unmatched());
    }
    boolean seeded = selection instanceof Selection.Tagged tagged && tagged.suite() == Suite.SEEDED;
    var report = new Report(out, seeded);
    launcher.execute(plan, report);
    return report.finish();
  }
}
