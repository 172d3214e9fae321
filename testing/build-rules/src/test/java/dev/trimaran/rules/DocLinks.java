package dev.trimaran.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds links to files or headings that do not exist. */
final class DocLinks {

  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]+)(#[^)]*)?\\)");
  private static final Pattern ANCHOR = Pattern.compile("\\]\\(([^):#\\s]*)#([^)]*)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  private DocLinks() {}

  /**
   * Returns the links of {@code page} whose target file does not exist.
   *
   * @param exists whether there is a file at a path, relative to the page
   */
  static List<String> broken(String page, String text, Predicate<String> exists) {
    List<String> found = new ArrayList<>();
    Matcher links = LINK.matcher(text);
    while (links.find()) {
      String target = links.group(1);
      if (!target.contains("://") && !exists.test(target)) {
        found.add(page + ": " + target);
      }
    }
    return found;
  }

  /**
   * Returns the links of {@code page} whose anchor matches no heading of the target page.
   *
   * @param read returns the text of a page, given its path relative to {@code page}
   */
  static List<String> brokenAnchors(String page, String text, UnaryOperator<String> read) {
    List<String> found = new ArrayList<>();
    Matcher links = ANCHOR.matcher(text);
    while (links.find()) {
      String target = links.group(1).isEmpty() ? text : read.apply(links.group(1));
      if (!anchors(target).contains(links.group(2))) {
        found.add(page + ": " + links.group(1) + "#" + links.group(2));
      }
    }
    return found;
  }

  /** Returns the anchors that GitHub generates for the headings of a page. */
  private static List<String> anchors(String text) {
    return HEADING
        .matcher(text.replaceAll("(?ms)^```.*?^```", ""))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }
}
