package dev.trimaran.learn.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reading material of a learner's project: the manual with the lessons in {@code docs}, and
 * source files in {@code lib/src}. The pages keep the paths that they have in the repository, so a
 * hint that names a page is correct in both places.
 */
final class Materials {

  private static final String SOURCE_ROOT = "/src/main/java/";
  private static final String COURSE = "learn" + SOURCE_ROOT + "dev/trimaran/learn/";

  private static final List<String> INTERFACE_PACKAGES =
      List.of("raft", "ring", "gossip", "quorum", "store", "show", "views", "parts");

  /** The modules whose types appear in the interfaces and the skeletons. */
  private static final List<String> MODULES =
      List.of("platform/base", "raft/core", "event-sourcing/toolkit-base");

  private static final Pattern IMPORT =
      Pattern.compile("import (dev\\.trimaran(?:\\.[a-z]\\w*)*\\.[A-Z]\\w*)");

  /** Matches a relative link. Code is matched too, so that brackets in code are left alone. */
  private static final Pattern LINK =
      Pattern.compile(
          "(?ms)^```.*?^```|`[^`\\n]*`|\\[([^\\[\\]]*)\\]\\(([\\w./-]+)(#[^)\\s]*)?\\)");

  private static final Pattern GENERATOR_MARKER =
      Pattern.compile("(?m)^<!-- (full-trace|trace|code):.*-->\\R");

  private final Bundle bundle = new Bundle();

  /** The contents of the selected files, by their path in the repository. */
  private final Map<String, byte[]> files = new TreeMap<>();

  private Materials() {}

  /**
   * Returns the contents of each file, by its path in the project.
   *
   * @param skeletons source code whose imported types need their sources too
   */
  static Map<String, byte[]> collect(String skeletons) throws IOException {
    var materials = new Materials();
    materials.select(skeletons);
    Map<String, byte[]> result = new TreeMap<>();
    materials.files.forEach((path, bytes) ->
        result.put(inProject(path), path.endsWith(".md") ? materials.page(path, bytes) : bytes));
    return result;
  }

  private void select(String skeletons) throws IOException {
    var importers = new StringBuilder(skeletons);
    for (String name : INTERFACE_PACKAGES) {
      for (String path : bundle.list(COURSE + name)) {
        importers.append(add(path));
      }
    }
    for (MatchResult type : IMPORT.matcher(importers).results().toList()) {
      for (String module : MODULES) {
        add(module + SOURCE_ROOT + type.group(1).replace('.', '/') + ".java");
      }
    }
    for (String path : bundle.list("docs")) {
      String text = add(path);
      if (path.startsWith("docs/learn/") && path.endsWith(".md")) {
        for (MatchResult link : LINK.matcher(text).results().toList()) {
          if (link.group(2) != null && isFurtherReading(target(path, link))) {
            add(target(path, link));
          }
        }
      }
    }
  }

  /** Tests and the course's own classes contain solutions, so a link never brings them along. */
  private static boolean isFurtherReading(String path) {
    return path.contains(SOURCE_ROOT)
        && path.endsWith(".java")
        && (!path.startsWith(COURSE) || path.equals(COURSE + "adapter/package-info.java"));
  }

  /** Selects a file if the bundle has it, and returns its text. */
  private String add(String path) throws IOException {
    bundle.read(path).ifPresent(bytes -> files.put(path, bytes));
    return new String(files.getOrDefault(path, new byte[0]), UTF_8);
  }

  private byte[] page(String path, byte[] original) {
    String text = GENERATOR_MARKER.matcher(new String(original, UTF_8)).replaceAll("");
    return LINK.matcher(text)
        .replaceAll(link -> Matcher.quoteReplacement(rewritten(path, link)))
        .getBytes(UTF_8);
  }

  /** Points a link at the project's copy of its target, or replaces it with the target's name. */
  private String rewritten(String page, MatchResult link) {
    if (link.group(2) == null) {
      return link.group();
    }
    String target = target(page, link);
    if (!files.containsKey(target)) {
      return link.group(1) + " (`" + target + "` in the Trimaran repository)";
    }
    Path relative = Path.of(page).resolveSibling("").relativize(Path.of(inProject(target)));
    String anchor = link.group(3) == null ? "" : link.group(3);
    return "[" + link.group(1) + "](" + slashes(relative) + anchor + ")";
  }

  private static String target(String page, MatchResult link) {
    return slashes(Path.of(page).resolveSibling(link.group(2)).normalize());
  }

  private static String inProject(String path) {
    return path.replaceFirst(".*" + SOURCE_ROOT, "lib/src/");
  }

  private static String slashes(Path path) {
    return path.toString().replace(File.separatorChar, '/');
  }
}
