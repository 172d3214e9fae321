package dev.trimaran.chaos.process.verdict;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.chaos.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Checks that store revisions never decrease in real time, across all keys and servers. Once a
 * client has received a response with some revision, every request sent afterwards must return at
 * least that revision, and every write must return a higher revision. In addition, no two writes
 * may have the same revision.
 */
public final class Revisions {

  private static final int MAX_REPORTED = 5;

  private Revisions() {}

  /** Returns descriptions of the violations, or an empty list. */
  public static List<String> violations(History history) {
    List<Operation> invoked =
        history.operations().stream()
            .filter(candidate -> candidate.outcome() == Outcome.OK)
            .toList();
    List<Operation> ended = new ArrayList<>(invoked);
    ended.sort(Comparator.comparingLong(Operation::ended));
    List<String> violations = new ArrayList<>();
    Map<Long, Operation> writes = new HashMap<>();
    long highest = 0;
    int next = 0;
    for (Operation operation : invoked) {
      while (ended.get(next).ended() < operation.invoked()) {
        highest = Math.max(highest, ended.get(next++).requireAnswer().revision());
      }
      long revision = operation.requireAnswer().revision();
      if (revision == Answer.NOT_GIVEN) {
        continue;
      }
      boolean wrote = !operation.command().isReadOnly() && operation.requireAnswer().succeeded();
      if (revision < highest || wrote && revision == highest) {
        violations.add(
            String.format(
                Locale.ROOT,
                "revisions went back: %s at revision %d, after revision %d was seen",
                operation.command(),
                revision,
                highest));
      }
      Operation other = wrote ? writes.put(revision, operation) : null;
      if (other != null) {
        violations.add(
            String.format(
                Locale.ROOT,
                "two writes share revision %d: %s and %s",
                revision,
                other.command(),
                operation.command()));
      }
    }
    int more = violations.size() - MAX_REPORTED;
    if (more > 0) {
      violations = new ArrayList<>(violations.subList(0, MAX_REPORTED));
      violations.add("and " + more + " more revision violations");
    }
    return violations;
  }
}
