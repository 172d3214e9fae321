package dev.trimaran.benchmarks.report;

import java.util.Map;

/**
 * One metric of one row, compared between two programs.
 *
 * @param value the median value of {@code program} in the last phase that has a ratio
 * @param baselineValue the median value of {@code baseline} in that phase
 * @param ratios for each phase, the ratios of the rounds in which both programs were measured. A
 *     ratio above 1 means that {@code program} is better, whatever the metric
 */
public record Comparison(
    String row,
    Metric metric,
    String program,
    String baseline,
    double value,
    double baselineValue,
    Map<Phase, Spread> ratios) {

  String label() {
    return metric == Metric.PER_SECOND ? row : row + ": " + metric.label();
  }
}
