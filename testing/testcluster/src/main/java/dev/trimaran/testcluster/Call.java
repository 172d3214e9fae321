package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A request of a test method, with the features by which another run recognizes it.
 *
 * @param command the cluster, the system and the command, which never differ between runs
 * @param keys the keys, and the commands of a transaction
 * @param text the description, which includes the values
 * @param line the line that the test method was executing when the request arrived
 * @param modes the test's failure modes that apply to the request
 * @param isPoll whether the request is repeated so often that only a sample of its repetitions
 *     fails
 */
record Call(
    String command, String keys, String text, int line, List<FailureMode> modes, boolean isPoll) {

  /** Ends the command and the text of a reply to a waiting request. */
  static final String DELIVERY = " (waiting)";

  private static final Pattern GENERATED =
      Pattern.compile(
          "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"
              + "|-*+(?<!\\p{Alnum})\\p{Alpha}*+\\d\\p{Alnum}*+");

  /** How closely two calls resemble each other, in ascending order. */
  enum Similarity {
    COMMAND,
    KEY_PATTERN,
    KEYS,
    TEXT_PATTERN,
    TEXT
  }

  /** Returns a value that is equal for all calls that have at least this similarity. */
  List<String> signature(Similarity similarity) {
    return switch (similarity) {
      case COMMAND -> List.of(command);
      case KEY_PATTERN -> List.of(command, pattern(keys));
      case KEYS -> List.of(command, keys);
      case TEXT_PATTERN -> List.of(command, keys, pattern(text));
      case TEXT -> List.of(command, keys, text);
    };
  }

  boolean isDelivery() {
    return command.endsWith(DELIVERY);
  }

  Call asPoll() {
    return new Call(command, keys, text, line, modes, true);
  }

  /** Masks UUIDs and words with digits, which are often random values, counters or timestamps. */
  static String pattern(String text) {
    return GENERATED.matcher(text).replaceAll("#");
  }
}
