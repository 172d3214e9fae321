package dev.trimaran.apichaos.values;

import dev.trimaran.apichaos.values.Expectation.Mismatch;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** Counts the mismatches by place and kind, and keeps one example of each. Thread-safe. */
final class Tally {
  private static final int MAX_MESSAGE_CHARS = 500;

  private record Group(Place place, Mismatch mismatch, Rule rule) {}

  /** The example is the shortest one, which does not depend on the order of the threads. */
  private record Finding(int count, String example) {
    Finding plus(Finding other) {
      Comparator<String> order =
          Comparator.comparingInt(String::length).thenComparing(text -> text);
      return new Finding(
          count + other.count,
          order.compare(example, other.example) <= 0 ? example : other.example);
    }
  }

  private final Map<Place, Integer> readsByPlace = new EnumMap<>(Place.class);
  private final Map<Rule, Integer> readsByRule = new EnumMap<>(Rule.class);
  private final Map<Group, Finding> findings =
      new TreeMap<>(
          Comparator.comparing(Group::place)
              .thenComparing(Group::mismatch)
              .thenComparing(Group::rule));

  synchronized void add(Place place, Trial trial, Outcome outcome) {
    var expectation = new Expectation(place, trial);
    readsByPlace.merge(place, 1, Integer::sum);
    readsByRule.merge(expectation.rule(), 1, Integer::sum);
    Mismatch mismatch = expectation.judge(outcome);
    if (mismatch != null) {
      findings.merge(
          new Group(place, mismatch, expectation.rule()),
          new Finding(1, example(trial, expectation, outcome)),
          Finding::plus);
    }
  }

  private static String example(Trial trial, Expectation expectation, Outcome outcome) {
    String actual =
        outcome instanceof Outcome.Read(Object value) ? ObjectText.of(value) : outcome.toString();
    return """
      seed %s, %s, %s writes: %s
      written:  %s
      expected: %s
      actual:   %s
    """
        .formatted(
            trial.pair.seed(),
            trial.reader.root().shape(),
            trial.writer.holder(),
            trial.pair.changes(),
            ObjectText.of(trial.value),
            expectation,
            actual.substring(0, Math.min(actual.length(), MAX_MESSAGE_CHARS)).replace('\n', ' '));
  }

  synchronized int mismatches() {
    return findings.values().stream().mapToInt(Finding::count).sum();
  }

  /** Returns a table with a row for each place, and the number of reads for each rule. */
  synchronized String summary() {
    var text = new StringBuilder("%-14s %6s".formatted("place", "reads"));
    for (Mismatch mismatch : Mismatch.values()) {
      text.append(" %15s".formatted(mismatch));
    }
    readsByPlace.forEach((place, reads) -> {
      text.append("\n%-14s %6s".formatted(place, reads));
      for (Mismatch mismatch : Mismatch.values()) {
        text.append(" %15s".formatted(count(place, mismatch)));
      }
    });
    readsByRule.forEach(
        (rule, reads) -> text.append("\n%7s reads: %s".formatted(reads, rule.description)));
    return text.toString();
  }

  private int count(Place place, Mismatch mismatch) {
    return findings.entrySet().stream()
        .filter(entry -> entry.getKey().place() == place && entry.getKey().mismatch() == mismatch)
        .mapToInt(entry -> entry.getValue().count())
        .sum();
  }

  synchronized String examples() {
    var text = new StringBuilder();
    findings.forEach((group, finding) ->
        text.append(
            "%s, %s times %s, where %s\n%s"
                .formatted(
                    group.place(),
                    finding.count(),
                    group.mismatch(),
                    group.rule().description,
                    finding.example())));
    return text.toString();
  }
}
