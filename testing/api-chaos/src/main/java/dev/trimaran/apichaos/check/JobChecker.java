package dev.trimaran.apichaos.check;

import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.History;
import dev.trimaran.apichaos.history.Operation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that no period of the job has started twice. */
final class JobChecker {

  private static final int MIN_PERIODS = 5;

  private JobChecker() {}

  static Result check(History history) {
    Map<Long, String> starters = new HashMap<>();
    List<String> violations = new ArrayList<>();
    for (Operation start : history.all(Action.JOB)) {
      String other = starters.put(start.value(), start.process());
      if (other != null) {
        violations.add(
            "the period of %s started twice, in %s and in %s"
                .formatted(Instant.ofEpochMilli(start.value()), other, start.process()));
      }
    }
    return Result.of(violations).counting(starters.size(), "periods started", MIN_PERIODS);
  }
}
