package dev.trimaran.cli.model;

/** Detects data that has taken the place of an omitted name on the command line. */
public final class Arguments {

  private Arguments() {}

  /** Returns whether the text resembles a JSON object or array, unlike a name such as {user}:1. */
  public static boolean looksLikeJson(String text) {
    return text.strip().matches("(?s)\\{\\s*(\".*)?}|\\[\\s*([-\\d\"{\\[].*)?]");
  }
}
