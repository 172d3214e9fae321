package dev.trimaran.chaos.process.run;

import java.util.List;
import java.util.stream.Stream;

/**
 * The results of a run's checks.
 *
 * @param violations the guarantees that the cluster is known to have broken
 * @param unchecked the reasons why checks could not be made, such as a node that started too slowly
 */
public record Findings(List<String> violations, List<String> unchecked) {

  public static final Findings NONE = new Findings(List.of(), List.of());

  /** The conclusion of a run. Exit code 2 stands for an invalid command line. */
  public enum Verdict {
    OK(0),
    VIOLATED(1),
    INCONCLUSIVE(3);

    private final int exitCode;

    Verdict(int exitCode) {
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
    }
  }

  public Findings {
    violations = List.copyOf(violations);
    unchecked = List.copyOf(unchecked);
  }

  public static Findings violated(List<String> violations) {
    return new Findings(violations, List.of());
  }

  public static Findings inconclusive(String reason) {
    return new Findings(List.of(), List.of(reason));
  }

  /** Returns the verdict. A violation counts even if other checks could not be made. */
  public Verdict verdict() {
    if (!violations.isEmpty()) {
      return Verdict.VIOLATED;
    }
    return unchecked.isEmpty() ? Verdict.OK : Verdict.INCONCLUSIVE;
  }

  public boolean ok() {
    return verdict() == Verdict.OK;
  }

  /** Returns the findings of both, without duplicates. */
  public Findings plus(Findings more) {
    return new Findings(union(violations, more.violations), union(unchecked, more.unchecked));
  }

  public Findings prefixed(String prefix) {
    return new Findings(
        violations.stream().map(prefix::concat).toList(),
        unchecked.stream().map(prefix::concat).toList());
  }

  private static List<String> union(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
