package dev.trimaran.base.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Ensures that command-line arguments and environment variables are read as the user typed them.
 *
 * <p>The shell launcher selects a UTF-8 locale, in which the JVM turns invalid bytes into U+FFFD.
 * Text with that character is therefore rejected. On Windows, {@code java.exe} would convert the
 * arguments to the ANSI code page and expand wildcards, so the launcher passes the command line in
 * the environment variable that the property {@code trimaran.arguments} names.
 */
public final class CommandLineText {

  private CommandLineText() {}

  /**
   * Returns the arguments of this process.
   *
   * @param decoded the arguments that {@code main} received
   * @throws IllegalArgumentException if the JVM could not decode an argument
   */
  public static String[] arguments(String[] decoded) {
    String variable = System.getProperty("trimaran.arguments");
    String typed = variable == null ? null : System.getenv(variable);
    String[] arguments = typed == null ? decoded : splitAsOnWindows(typed);
    for (int i = 0; i < arguments.length; i++) {
      requireDecoded(arguments[i], "argument " + (i + 1));
    }
    return arguments;
  }

  /** Splits a command line by the rules of Microsoft's C runtime. */
  static String[] splitAsOnWindows(String line) {
    List<String> words = new ArrayList<>();
    var word = new StringBuilder();
    boolean isStarted = false;
    boolean isQuoted = false;
    int backslashes = 0;
    for (int i = 0; i <= line.length(); i++) {
      char c = i < line.length() ? line.charAt(i) : ' ';
      if (i == line.length() || (!isQuoted && (c == ' ' || c == '\t'))) {
        if (isStarted) {
          words.add(word.toString());
        }
        word.setLength(0);
        isStarted = false;
      } else if (c == '"') {
        // Before a quote, two backslashes stand for one, and a remaining one escapes the quote.
        word.setLength(word.length() - (backslashes + 1) / 2);
        if (backslashes % 2 == 1) {
          word.append(c);
        } else if (isQuoted && line.startsWith("\"\"", i)) {
          word.append(line.charAt(++i));
        } else {
          isQuoted = !isQuoted;
        }
        isStarted = true;
      } else {
        word.append(c);
        isStarted = true;
      }
      backslashes = c == '\\' ? backslashes + 1 : 0;
    }
    return words.toArray(String[]::new);
  }

  /**
   * Rejects environment variables that the JVM could not decode.
   *
   * @param prefix only variables whose names start with this prefix are checked
   * @throws IllegalArgumentException if a variable could not be decoded; the message names it
   */
  public static void requireDecodable(Map<String, String> environment, String prefix) {
    environment.forEach((name, value) -> {
      if (name.startsWith(prefix)) {
        requireDecoded(value, "the variable " + name);
      }
    });
  }

  private static void requireDecoded(String text, String description) {
    if (text.indexOf('\uFFFD') >= 0) {
      throw new IllegalArgumentException(
          description
              + " is not UTF-8, or contains the replacement character U+FFFD; enter the text as"
              + " UTF-8, and check that the locale C.UTF-8 is installed");
    }
  }
}
