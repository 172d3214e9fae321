package dev.trimaran.cache.cluster.settings;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import java.util.ArrayList;
import java.util.List;

/**
 * A message about settings on the client link. The link delivers messages in order, so each one
 * also proves that the changes sent before it have arrived.
 */
public sealed interface SettingsMessage {

  /** The sender has sent all the parameters and scripts that it knows. */
  record AllSent() implements SettingsMessage {}

  /**
   * Asks the receiver to report when a change has taken effect.
   *
   * @param definitions the number of the table's definitions that the receiver must have applied
   * @param command a command that the receiver must then run, such as {@code ACL SAVE}, or empty
   * @param subjects the parameters and definitions that were changed
   */
  record Confirm(long id, long definitions, String command, List<String> subjects)
      implements SettingsMessage {}

  /**
   * The answer to {@link Confirm}.
   *
   * @param error empty if the change has taken effect
   */
  record Confirmed(long id, String error) implements SettingsMessage {}

  default void write(Wire out) {
    switch (this) {
      case AllSent() -> out.number(0);
      case Confirm(long id, long definitions, String command, List<String> subjects) -> {
        out.number(1).number(id).number(definitions).text(command);
        subjects.forEach(out::text);
      }
      case Confirmed(long id, String error) -> out.number(2).number(id).text(error);
    }
  }

  static SettingsMessage read(WireReader in) {
    int kind = in.small();
    return switch (kind) {
      case 0 -> new AllSent();
      case 1 -> new Confirm(in.number(), in.number(), in.text(), remainingTexts(in));
      case 2 -> new Confirmed(in.number(), in.text());
      default -> throw new InvariantViolation("unknown kind of settings message: " + kind);
    };
  }

  private static List<String> remainingTexts(WireReader in) {
    List<String> texts = new ArrayList<>();
    while (in.hasMore()) {
      texts.add(in.text());
    }
    return texts;
  }
}
