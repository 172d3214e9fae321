package dev.trimaran.testsupport.runner;

import static java.util.stream.Collectors.toSet;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** The tests that a command line selects. */
sealed interface Selection extends PostDiscoveryFilter {

  /** Parses {@code --SUITE}, {@code --SUITE=PART/PARTS} or {@code CLASS[#METHOD],...}. */
  static Selection parse(String text) {
    if (!text.startsWith("--")) {
      List<String> names = List.of(text.split(",", -1));
      return new Named(names, new LinkedHashSet<>(names));
    }
    List<String> suites = Stream.of(Suite.values()).map(Suite::tag).toList();
    Matcher suite =
        Pattern.compile("--(" + String.join("|", suites) + ")=([1-9])/([1-9])")
            .matcher(text.contains("=") ? text : text + "=1/1");
    if (!suite.matches() || suite.group(2).compareTo(suite.group(3)) > 0) {
      throw new IllegalArgumentException(
          text + " is not a suite; use --" + String.join(", --", suites) + " or --slow=1/2");
    }
    return new Tagged(
        Suite.values()[suites.indexOf(suite.group(1))],
        Integer.parseInt(suite.group(2)),
        Integer.parseInt(suite.group(3)));
  }

  boolean selects(String topLevelClass, String method, Set<String> tags);

  @Override
  default FilterResult apply(TestDescriptor test) {
    TestDescriptor top = test;
    while (top.getParent().filter(parent -> !parent.isRoot()).isPresent()) {
      top = top.getParent().orElseThrow();
    }
    return FilterResult.includedIf(
        (test.isTest() || test.mayRegisterTests())
            && selects(
                top.getLegacyReportingName(),
                test.getSource().orElse(null) instanceof MethodSource m ? m.getMethodName() : "",
                test.getTags().stream().map(TestTag::getName).collect(toSet())));
  }

  /** One part of a suite. A class stays in its part when other classes are added. */
  record Tagged(Suite suite, int part, int parts) implements Selection {
    @Override
    public boolean selects(String topLevelClass, String method, Set<String> tags) {
      return suite.contains(topLevelClass, tags)
          && Math.floorMod(topLevelClass.hashCode(), parts) == part - 1;
    }
  }

  /** Classes and methods, regardless of their tags. Selecting a test marks its name as matched. */
  record Named(List<String> names, Set<String> unmatched) implements Selection {
    @Override
    public boolean selects(String topLevelClass, String method, Set<String> tags) {
      String simple = topLevelClass.substring(topLevelClass.lastIndexOf('.') + 1);
      List<String> own =
          List.of(simple, simple + "#" + method, topLevelClass, topLevelClass + "#" + method);
      own.forEach(unmatched::remove);
      return own.stream().anyMatch(names::contains);
    }
  }
}
