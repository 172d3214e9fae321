package dev.trimaran.cache.core.acl;

import java.util.ArrayList;
import java.util.List;

/** Helpers for parsing the ACL rules of a user. */
final class Rules {

  private Rules() {}

  /** Converts words to rules. The words of a parenthesized selector are joined into one rule. */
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
