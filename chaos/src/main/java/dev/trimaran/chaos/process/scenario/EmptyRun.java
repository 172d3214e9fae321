package dev.trimaran.chaos.process.scenario;

import java.util.ArrayList;
import java.util.List;

/**
 * Fails a run that injected no fault or had no acknowledged operation, because such a run proves
 * nothing.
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
