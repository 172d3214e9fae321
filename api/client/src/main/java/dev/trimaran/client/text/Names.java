package dev.trimaran.client.text;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.client.failure.TrimaranException;
import java.util.Objects;

/** The names that users give to maps, counters and jobs. */
public final class Names {
  private Names() {}

  /** Returns a name as one segment of a key, so that {@code a} and {@code a/b} share no prefix. */
  public static String escape(String name) {
    if (Objects.requireNonNull(name, "name").isEmpty() || !Utf8.isWellFormed(name)) {
      throw TrimaranException.usage(
          "the name is empty or is not valid Unicode", "choose a name such as invoices");
    }
    return name.replace("%", "%25").replace("/", "%2F");
  }

  /** Reverses {@link #escape}. */
  public static String unescape(String segment) {
    return segment.replace("%2F", "/").replace("%25", "%");
  }
}
