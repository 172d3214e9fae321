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
 * The words of a command line as they were typed. The JVM decodes them with the encoding of the
 * locale. With the locale C, which cron and small containers use, each byte of an accented letter
 * becomes U+FFFD. Linux keeps the original bytes. This class accepts only UTF-8.
 */
public final class CommandLineText {

  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
  private static final char LOST = '\uFFFD';

  private CommandLineText() {}

  /**
   * The arguments of this process.
   *
   * @param decoded the arguments that {@code main} received
   * @throws IllegalArgumentException when the original text of one is lost
   */
  public static String[] arguments(String[] decoded) {
    return arguments(decoded, COMMAND_LINE);
  }

  static String[] arguments(String[] decoded, Path commandLine) {
    if (String.join("", decoded).chars().allMatch(c -> c < 0x80)) {
      return decoded;
    }
    List<byte[]> words;
    try {
      words = Files.exists(commandLine) ? words(Files.readAllBytes(commandLine)) : List.of();
    } catch (IOException _) {
      words = List.of();
    }
    String[] typed = new String[decoded.length];
    for (int i = 0; i < typed.length; i++) {
      int word = words.size() - typed.length + i; // The JVM's own options come first.
      typed[i] = word < 0 ? known(decoded[i], i) : text(words.get(word), i);
    }
    return typed;
  }

  /** Each word ends with a zero byte. */
  private static List<byte[]> words(byte[] commandLine) {
    List<byte[]> words = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < commandLine.length; i++) {
      if (commandLine[i] == 0) {
        words.add(Arrays.copyOfRange(commandLine, start, i));
        start = i + 1;
      }
    }
    return words;
  }

  private static String text(byte[] word, int index) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(word)).toString();
    } catch (CharacterCodingException _) {
      throw refused("argument " + (index + 1));
    }
  }

  private static String known(String decoded, int index) {
    if (decoded.indexOf(LOST) >= 0) {
      throw refused("argument " + (index + 1));
    }
    return decoded;
  }

  /**
   * Rejects variables of the environment whose text the JVM has lost.
   *
   * @param prefix of the names to check
   * @throws IllegalArgumentException with the name of the first
   */
  public static void requireKnown(Map<String, String> environment, String prefix) {
    environment.forEach((name, value) -> {
      if (name.startsWith(prefix) && value.indexOf(LOST) >= 0) {
        throw refused("the variable " + name);
      }
    });
  }

  private static IllegalArgumentException refused(String what) {
    return new IllegalArgumentException(
        what
            + " is not UTF-8, or the locale does not use UTF-8; set LC_ALL=C.UTF-8 and enter the"
            + " text as UTF-8");
  }
}
