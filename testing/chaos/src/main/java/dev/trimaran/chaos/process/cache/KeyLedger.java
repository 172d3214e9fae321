package dev.trimaran.chaos.process.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records the replies that clients received for one Redis list, and checks the final contents of
 * the list against those replies. Each write appends a unique string, called a word. This class is
 * thread-safe.
 */
final class KeyLedger {

  private static final int MAX_EXAMPLES = 3;

  private final String key;

  /**
   * Maps each acknowledged word to the list length that the server returned when the word was
   * appended.
   */
  private final Map<String, Integer> acknowledged = new LinkedHashMap<>();

  private final Set<String> unknown = new HashSet<>();
  private final List<String> staleReads = new ArrayList<>();
  private int rejected;
  private int longest;

  KeyLedger(String key) {
    this.key = key;
  }

  String key() {
    return key;
  }

  synchronized void acknowledged(String word, int length) {
    acknowledged.put(word, length);
    longest = Math.max(longest, length);
  }

  /** Records a write that has certainly not been executed. */
  synchronized void rejected() {
    rejected++;
  }

  synchronized void unknown(String word) {
    unknown.add(word);
  }

  /** Returns the greatest list length that any client has seen. */
  synchronized int longest() {
    return longest;
  }

  /**
   * Records the result of a read.
   *
   * @param before the value of {@link #longest()} before the read started
   */
  synchronized void recordRead(int before, int length) {
    if (length < before) {
      staleReads.add(length + " after " + before);
    }
    longest = Math.max(longest, length);
  }

  synchronized CacheReport.Writes writes() {
    return new CacheReport.Writes(acknowledged.size(), rejected, unknown.size());
  }

  /** Returns the number of acknowledged words that the final contents of the list lack. */
  synchronized int lost(List<String> list) {
    return acknowledged.size()
        - (int) list.stream().distinct().filter(acknowledged::containsKey).count();
  }

  /**
   * Checks the final contents of the list and returns the violations.
   *
   * @param mayLoseWrites whether acknowledged writes may be lost. A lost write also frees its
   *     position for another write and shortens the list, so neither is then a violation
   */
  synchronized List<String> violations(List<String> list, boolean mayLoseWrites) {
    Map<String, Integer> lengths = new HashMap<>();
    List<String> duplicates = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      if (lengths.putIfAbsent(list.get(i), i + 1) != null) {
        duplicates.add(list.get(i));
      }
    }
    List<String> lost = new ArrayList<>();
    List<String> moved = new ArrayList<>();
    acknowledged.forEach((word, length) -> {
      if (!length.equals(lengths.get(word))) {
        (lengths.containsKey(word) ? moved : lost).add(word);
      }
    });
    List<String> found = new ArrayList<>();
    if (!mayLoseWrites) {
      addViolation(found, "acknowledged writes are lost", lost);
      addViolation(found, "acknowledged writes are not at their acknowledged positions", moved);
      addViolation(found, "quorum reads returned a stale length", staleReads);
    }
    addViolation(found, "writes were applied twice", duplicates);
    addViolation(
        found,
        "rejected writes were applied",
        list.stream()
            .filter(word -> !acknowledged.containsKey(word) && !unknown.contains(word))
            .toList());

    return found;
  }

  private void addViolation(List<String> found, String description, List<String> cases) {
    if (!cases.isEmpty()) {
      String examples = String.join(", ", cases.subList(0, Math.min(MAX_EXAMPLES, cases.size())));
      found.add(key + ": " + cases.size() + " " + description + ", such as " + examples);
    }
  }
}
