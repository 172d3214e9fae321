package dev.trimaran.chaos.process.cache;

import java.time.Duration;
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
  private long acknowledgedNanos = System.nanoTime();
  private long stallNanos;

  KeyLedger(String key) {
    this.key = key;
  }

  String key() {
    return key;
  }

  synchronized void acknowledged(String word, int length) {
    acknowledged.put(word, length);
    longest = Math.max(longest, length);
    long now = System.nanoTime();
    stallNanos = Math.max(stallNanos, now - acknowledgedNanos);
    acknowledgedNanos = now;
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

  /**
   * Returns the longest gap between two consecutive acknowledgments. Each call restarts the
   * measurement.
   */
  synchronized Duration getAndResetLongestStall() {
    Duration stall = Duration.ofNanos(stallNanos);
    stallNanos = 0;
    return stall;
  }

  synchronized CacheReport.Writes writes() {
    return new CacheReport.Writes(acknowledged.size(), rejected, unknown.size());
  }

  /** Checks the final contents of the list and returns the violations. */
  synchronized List<String> violations(List<String> list) {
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
    addViolation(found, "acknowledged writes are lost", lost);
    addViolation(found, "acknowledged writes are not at their acknowledged positions", moved);
    addViolation(found, "writes were applied twice", duplicates);
    addViolation(
        found,
        "rejected writes were applied",
        list.stream()
            .filter(word -> !acknowledged.containsKey(word) && !unknown.contains(word))
            .toList());
    addViolation(found, "quorum reads returned a stale length", staleReads);
    if (acknowledged.isEmpty()) {
      found.add(key + ": nothing was written, so the run proves nothing");
    }
    return found;
  }

  private void addViolation(List<String> found, String description, List<String> cases) {
    if (!cases.isEmpty()) {
      String examples = String.join(", ", cases.subList(0, Math.min(MAX_EXAMPLES, cases.size())));
      found.add(key + ": " + cases.size() + " " + description + ", such as " + examples);
    }
  }
}
