package dev.trimaran.cli.output;

/** The output formats. */
public enum OutputFormat {
  /** Human-readable text. */
  table,
  /** One JSON document per line. */
  json,
  /** YAML documents, each starting with {@code ---}. */
  yaml
}
