package dev.trimaran.chaos.process.scenario;

import java.util.ArrayList;
import java.util.List;

/**
 * Detects a run in which no fault was injected or no operation was acknowledged. Such a run proves
 * nothing and is reported as a failure.
 */
final class EmptyRun {

  private EmptyRun() {}

  static List<String> violations(int faults, long acknowledged, long uniquePuts) {
    List<String> violations = new ArrayList<>();
    if (faults == 0) {
      violations.add("vacuous: no fault was injected");
    }
    if (acknowledged == 0) {
      violations.add("vacuous: no operation was acknowledged");
    } else if (uniquePuts == 0) {
      violations.add("vacuous: no put of a unique key was acknowledged");
    }
    return violations;
  }
}
