package dev.trimaran.events.toolkit.worker;

/** Describes a failure in text that every log and database can store. */
public final class FailureText {

  private FailureText() {}

  /** Returns up to {@code maxChars} characters. The application's {@code toString} may throw. */
  public static String of(Throwable failure, int maxChars) {
    try {
      return storable(failure.toString(), maxChars);
    } catch (RuntimeException | Error e) {
      return failure.getClass().getName();
    }
  }

  /** Shortens a text, and replaces NUL characters and unpaired surrogates. */
  public static String storable(String text, int maxChars) {
    var result = new StringBuilder();
    text.codePoints()
        .limit(maxChars)
        .map(c -> c == 0 || Character.getType(c) == Character.SURROGATE ? 0xFFFD : c)
        .forEach(result::appendCodePoint);
    return result.toString();
  }
}
