package dev.trimaran.cache.core.commands.acl;

import java.util.ArrayList;
import java.util.List;

/** Helpers for parsing the ACL rules of a user. */
final class Rules {

  static final String NO_ROLES =
      "Roles are not supported; give each user the role's rules as a selector, in parentheses";

  private Rules() {}

  /**
   * Returns whether a name or a rule contains whitespace or a null character. Such a word could not
   * be read back from the user's line in an ACL file or in the table of a cluster.
   */
  static boolean hasSpaces(String word) {
    return word.chars()
        .anyMatch(each -> each == 0 || each == ' ' || (each >= '\t' && each <= '\r'));
  }

  /**
   * Groups the space-separated words of a user definition into rules. Each word is one rule, except
   * that all words between a pair of parentheses form a single rule, which defines a selector.
   */
  static List<String> joinSelectors(List<String> words) {
    List<String> rules = new ArrayList<>();
    for (String word : words) {
      int last = rules.size() - 1;
      if (last >= 0 && rules.get(last).startsWith("(") && !rules.get(last).endsWith(")")) {
        rules.set(last, rules.get(last) + " " + word);
      } else {
        rules.add(word);
      }
    }
    return rules;
  }
}
