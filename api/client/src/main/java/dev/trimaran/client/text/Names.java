package dev.trimaran.client.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.failure.TrimaranException;
import java.util.Objects;

/** The names that users give to maps, counters and jobs. */
public final class Names {
  private Names() {}

  /** Returns a name as one segment of a key, so that {@code a} and {@code a/b} share no prefix. */
  public static String escape(String name) {
    if (Objects.requireNonNull(name, "name").isEmpty() || !isWellFormed(name)) {
      throw TrimaranException.usage(
          "the name is empty or is not valid Unicode", "choose a name such as invoices");
    }
    return name.replace("%", "%25").replace("/", "%2F");
  }

  /** Returns whether UTF-8 can represent a text, which is false if it has an unpaired surrogate. */
  public static boolean isWellFormed(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return UTF_8.newEncoder().canEncode(text);
      }
    }
    return true;
  }
}
