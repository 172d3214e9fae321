package dev.trimaran.benchmarks.report;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The measurements of one row, on one program, in one phase of one round. Rounds start at 1. */
public record Sample(
    String row, Phase phase, String program, int round, Map<Metric, Double> values) {

  public Sample {
    values = new TreeMap<>(values);
    values.values().removeIf(value -> !Double.isFinite(value));
  }

  /** Formats the sample as a progress line. */
  public String line() {
    return values.entrySet().stream()
        .map(value -> value.getKey().label() + " " + value.getKey().format(value.getValue()))
        .collect(
            Collectors.joining(
                ", ", "  " + row + " (" + phase.name().toLowerCase(Locale.ROOT) + "): ", ""));
  }
}
