package dev.trimaran.cli.output;

import picocli.CommandLine.Option;

/** The {@code --output} option, which subcommands share. */
public final class OutputOptions {

  @Option(
      names = {"-o", "--output"},
      defaultValue = "table",
      paramLabel = "FORMAT",
      description = "Output format for results and errors: table, json or yaml (default: table).")
  OutputFormat format = OutputFormat.table;

  /** Returns whether the output is text rather than JSON or YAML. */
  public boolean isText() {
    return format == OutputFormat.table;
  }

  /** Returns a writer for the selected format. */
  public Output on(Console console) {
    return new Output(console, format);
  }
}
