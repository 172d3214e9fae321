package dev.trimaran.learn.batch;

import java.util.Locale;

/**
 * The result of one step for one student.
 *
 * @param rule the violated rule, or an empty string
 * @param seed the failing seed, or an empty string
 * @param detail one line that describes the failure, or an empty string
 */
public record Result(Outcome outcome, String rule, String seed, String detail) {

  static final int MAX_DETAIL_CHARS = 500;

  /** The values of the CSV column {@code result}. */
  public enum Outcome {
    PASS,
    FAIL,
    MISSING,
    COMPILE_ERROR,
    CRASH,
    TIMEOUT;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public Result {
    detail = detail.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip();
    if (detail.length() > MAX_DETAIL_CHARS) {
      detail = detail.substring(0, MAX_DETAIL_CHARS - 3) + "...";
    }
  }

  static Result of(Outcome outcome, String detail) {
    return new Result(outcome, "", "", detail);
  }

  String encode() {
    return String.join("\t", outcome.name(), rule, seed, detail);
  }

  static Result decode(String line) {
    String[] fields = line.split("\t", -1);
    return new Result(Outcome.valueOf(fields[0]), fields[1], fields[2], fields[3]);
  }
}
