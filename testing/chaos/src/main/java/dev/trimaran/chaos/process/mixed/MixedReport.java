package dev.trimaran.chaos.process.mixed;

import dev.trimaran.chaos.process.run.RunResult;
import java.util.List;

/**
 * The result of a test of all three systems.
 *
 * @param lines the report as lines of text
 */
public record MixedReport(RunResult result, List<String> lines) {

  public MixedReport {
    lines = List.copyOf(lines);
  }
}
