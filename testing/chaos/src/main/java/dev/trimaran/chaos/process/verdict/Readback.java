package dev.trimaran.chaos.process.verdict;

import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.chaos.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks a server's final data against the history of client operations. Only unique keys (keys
 * that are written at most once) are checked. If a put was acknowledged, the key must have the
 * value and revision of that put, and the put must have been applied exactly once. If a put was
 * rejected, the key must be absent. Keys that no client wrote must also be absent.
 */
public final class Readback {

  private static final int MAX_EXAMPLES = 5;

  /**
   * The state of one key on a server.
   *
   * @param version the number of writes to the key
   */
  public record StoredValue(String value, long modRevision, long version) {}

  private final Map<String, Operation> puts = new HashMap<>();

  /**
   * Creates a checker for a history.
   *
   * @param unique selects the keys that were put at most once
   */
  public Readback(History history, Predicate<String> unique) {
    for (Operation operation : history.operations()) {
      if (operation.command() instanceof Command.Put put && unique.test(put.key())) {
        puts.put(put.key(), operation);
      }
    }
  }

  /** Returns the number of acknowledged puts of unique keys. */
  public long acknowledged() {
    return puts.values().stream().filter(put -> put.outcome() == Outcome.OK).count();
  }

  /**
   * Returns descriptions of the violations in a server's data, or an empty list.
   *
   * @param held the state of each unique key on the server
   */
  public List<String> violations(String server, Map<String, StoredValue> held) {
    List<String> lost = new ArrayList<>();
    List<String> wrong = new ArrayList<>();
    puts.forEach((key, put) -> {
      StoredValue found = held.get(key);
      switch (put.outcome()) {
        case OK -> {
          if (found == null) {
            lost.add(key);
          } else if (!matchesPut(put, found)
              || found.modRevision() != put.requireAnswer().revision()) {
            wrong.add(
                key
                    + " (acknowledged at revision "
                    + put.requireAnswer().revision()
                    + ", but found "
                    + found
                    + ")");
          }
        }
        case FAIL -> {
          if (found != null) {
            wrong.add(key + " (its put was rejected, but found " + found + ")");
          }
        }
        case INFO -> {
          if (found != null && !matchesPut(put, found)) {
            wrong.add(
                key
                    + " (its put had an unknown outcome, and found a different write: "
                    + found
                    + ")");
          }
        }
      }
    });
    Set<String> unknownKeys = new HashSet<>(held.keySet());
    unknownKeys.removeAll(puts.keySet());
    List<String> violations = new ArrayList<>();
    report(violations, server + " lost %d acknowledged puts", lost);
    report(violations, server + " holds %d incorrect keys", wrong);
    report(violations, server + " holds %d keys that no client wrote", List.copyOf(unknownKeys));
    return violations;
  }

  private static boolean matchesPut(Operation put, StoredValue found) {
    return put.command() instanceof Command.Put written
        && found.value().equals(written.value())
        && found.version() == 1;
  }

  private static void report(List<String> violations, String words, List<String> keys) {
    if (!keys.isEmpty()) {
      List<String> examples = keys.stream().sorted().limit(MAX_EXAMPLES).toList();
      violations.add(
          words.formatted(keys.size())
              + ": "
              + String.join(", ", examples)
              + (keys.size() > MAX_EXAMPLES ? ", ..." : ""));
    }
  }
}
