package dev.trimaran.base.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Recovers the original text of command-line arguments.
 *
 * <p>The JVM decodes arguments with the locale's encoding. Cron jobs and minimal containers use the
 * C locale, in which every non-ASCII byte becomes U+FFFD. Linux keeps the original bytes in {@code
 * /proc/self/cmdline}, so this class reads that file and decodes the arguments as UTF-8. An
 * argument that is not valid UTF-8 is rejected. On Windows, the launcher passes the command line in
 * the environment variable that the property {@code trimaran.arguments} names.
 */
public final class CommandLineText {

  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
  private static final char REPLACEMENT_CHARACTER = '\uFFFD';

  private CommandLineText() {}

  /**
   * Returns the arguments of this process, decoded as UTF-8.
   *
   * @param decoded the arguments that {@code main} received
   * @throws IllegalArgumentException if the original text of an argument cannot be recovered
   */
  public static String[] arguments(String[] decoded) {
    String variable = System.getProperty("trimaran.arguments");
    String typed = variable == null ? null : System.getenv(variable);
    return typed == null ? arguments(decoded, COMMAND_LINE) : splitAsOnWindows(typed);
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

  static String[] arguments(String[] decoded, Path commandLine) {
    if (String.join("", decoded).chars().allMatch(c -> c < 0x80)) {
      return decoded;
    }
    List<byte[]> splitArguments;
    try {
      splitArguments =
          Files.exists(commandLine) ? splitArguments(Files.readAllBytes(commandLine)) : List.of();
    } catch (IOException e) {
      splitArguments = List.of();
    }
    String[] recovered = new String[decoded.length];
    for (int i = 0; i < recovered.length; i++) {
      int argument =
          splitArguments.size() - recovered.length + i; // The JVM's own options come first.
      recovered[i] =
          argument < 0
              ? requireDecoded(decoded[i], i)
              : decodeUtf8(splitArguments.get(argument), i);
    }
    return recovered;
  }

  /** Splits a command line into its NUL-terminated arguments. */
  private static List<byte[]> splitArguments(byte[] commandLine) {
    List<byte[]> splitArguments = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < commandLine.length; i++) {
      if (commandLine[i] == 0) {
        splitArguments.add(Arrays.copyOfRange(commandLine, start, i));
        start = i + 1;
      }
    }
    return splitArguments;
  }

  private static String decodeUtf8(byte[] argument, int index) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(argument)).toString();
    } catch (CharacterCodingException e) {
      throw notUtf8("argument " + (index + 1));
    }
  }

  private static String requireDecoded(String decoded, int index) {
    if (decoded.indexOf(REPLACEMENT_CHARACTER) >= 0) {
      throw notUtf8("argument " + (index + 1));
    }
    return decoded;
  }

  /**
   * Rejects environment variables that the JVM could not decode.
   *
   * @param prefix only variables whose names start with this prefix are checked
   * @throws IllegalArgumentException if a variable could not be decoded; the message names it
   */
  public static void requireDecodable(Map<String, String> environment, String prefix) {
    environment.forEach((name, value) -> {
      if (name.startsWith(prefix) && value.indexOf(REPLACEMENT_CHARACTER) >= 0) {
        throw notUtf8("the variable " + name);
      }
    });
  }

  private static IllegalArgumentException notUtf8(String description) {
    return new IllegalArgumentException(
        description
            + " is not UTF-8, or the locale does not use UTF-8; set LC_ALL=C.UTF-8 and enter the"
            + " text as UTF-8");
  }
}
