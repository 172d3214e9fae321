package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cache.server.CacheProgram;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.json.JsonMapper;

/** Output helpers shared by the cache benchmarks. */
final class CacheOutput {

  private CacheOutput() {}

  /** Prints the programs that are about to run to standard error. */
  static void programs(CommandSpec spec, List<CacheProgram> programs) {
    Consumer<String> progress = progress(spec);
    for (CacheProgram program : programs) {
      progress.accept(program.name() + ": " + program.describe());
    }
  }

  /** Returns a consumer that prints each line to standard error and flushes it. */
  static Consumer<String> progress(CommandSpec spec) {
    PrintWriter err = spec.commandLine().getErr();
    return line -> {
      err.println(line);
      err.flush();
    };
  }

  /**
   * Returns a heading that lists the version and settings of each program, one per line. Every line
   * after the first starts with "against".
   */
  static String comparisonHeading(List<CacheProgram> programs) {
    return String.join(
        System.lineSeparator() + "against ",
        programs.stream().map(CacheProgram::describe).toList());
  }

  static String json(Object value) {
    return JsonMapper.builder().build().writerWithDefaultPrettyPrinter().writeValueAsString(value);
  }
}
