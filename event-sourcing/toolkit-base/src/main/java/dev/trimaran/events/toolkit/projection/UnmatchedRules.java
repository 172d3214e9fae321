package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.serialization.CurrentForms;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the rules of a SQL projection whose type neither the log nor the serializer knows. The
 * first event of such a type may still come, so a rule is rejected only on further evidence.
 */
final class UnmatchedRules {
  private static final int RECENT_EVENTS = 200;
  private static final int MIN_TYPO_LETTERS = 5;

  private UnmatchedRules() {}

  /** Returns the unknown types, and throws a {@link ProjectionException} for a likely mistake. */
  static List<String> check(ProjectionContext context, Projection projection) {
    Set<String> followed = projection.sql().byType().keySet();
    List<String> unknown =
        followed.stream()
            .filter(type -> !context.events().knows(type))
            .filter(
                type -> OutdatedTables.firstEvent(context, List.of(type), Long.MAX_VALUE) == null)
            .toList();
    Set<String> others = unknown.isEmpty() ? Set.of() : knownTypes(context);
    for (String type : unknown) {
      if (projection.sql().text().contains('"' + type + '"')) {
        continue;
      }
      if (type.matches("\\$.*|forg[eo]t.*")) {
        throw rejected(
            projection, type, "for erasures, write '-- on " + SqlProjection.FORGOTTEN + "'");
      }
      for (String other : others) {
        if (!followed.contains(other) && isTypo(type, other) && !differInDigits(type, other)) {
          throw rejected(projection, type, "write '-- on " + other + "'");
        }
      }
      if (type.matches("\\p{Ll}+")
          && followed.stream().anyMatch(each -> each.matches("\\p{Lu}.*"))) {
        throw rejected(
            projection, type, "if the line is a comment, start it with a different word");
      }
    }
    return unknown;
  }

  private static Set<String> knownTypes(ProjectionContext context) {
    Set<String> types = new TreeSet<>();
    context
        .log()
        .read(Read.matching(EventQuery.ALL).backwards().atMost(RECENT_EVENTS))
        .events()
        .forEach(event -> types.add(event.type()));
    if (context.events() instanceof JsonEvents json) {
      types.addAll(new CurrentForms(json).types());
    }
    return types;
  }

  private static ProjectionException rejected(Projection projection, String type, String remedy) {
    return new ProjectionException(
        "'-- on %1$s' in projection %2$s matches no event: %3$s. If the type is right, write '-- on \"%1$s\"'"
            .formatted(type, projection.name(), remedy));
  }

  /**
   * Returns whether a missing field's name is probably meant for another field. A replaced letter
   * does not count, because it often gives another word, as with {@code date} and {@code rate}.
   */
  static boolean isMisspelledField(String name, String field) {
    String a = letters(name);
    String b = letters(field);
    boolean isReplaced = a.length() == b.length() && a.chars().sum() != b.chars().sum();
    return a.equals(b)
        || (b.length() >= MIN_TYPO_LETTERS && !isReplaced && isTypo(a, b) && !differInDigits(a, b));
  }

  private static boolean differInDigits(String type, String other) {
    return !type.replaceAll("\\D", "").equals(other.replaceAll("\\D", ""));
  }

  /**
   * Returns whether two texts differ only in case, spaces and punctuation, and by at most one
   * added, replaced or swapped character.
   */
  static boolean isTypo(String text, String intended) {
    String a = letters(text);
    String b = letters(intended);
    int same = 0;
    while (same < Math.min(a.length(), b.length()) && a.charAt(same) == b.charAt(same)) {
      same++;
    }
    int endA = a.length();
    int endB = b.length();
    while (Math.min(endA, endB) > same && a.charAt(endA - 1) == b.charAt(endB - 1)) {
      endA--;
      endB--;
    }
    String restA = a.substring(same, endA);
    String restB = b.substring(same, endB);
    return Math.max(restA.length(), restB.length()) <= 1
        || (restA.length() == 2 && restB.contentEquals(new StringBuilder(restA).reverse()));
  }

  private static String letters(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
  }
}
