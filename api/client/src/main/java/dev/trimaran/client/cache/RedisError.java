package dev.trimaran.client.cache;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of error replies in the Redis protocol. The first constant that matches applies. */
public enum RedisError {
  /** This comes first, because the reply repeats arguments, which may contain any text. */
  UNKNOWN_COMMAND("^ERR unknown command"),
  /** The primary applied a write, but too few replicas confirmed it. */
  OUTCOME_UNKNOWN("may or may not last"),
  DENIED("^(NOAUTH|WRONGPASS|NOPERM)"),
  /** The request had no effect, and may succeed later or on another node. */
  TEMPORARY(
      "^(EXECABORT Transaction discarded because of: )?"
          + "(CLUSTERDOWN|TRYAGAIN|MOVED|ASK|LOADING|BUSY|MASTERDOWN|NOREPLICAS) "),
  OUT_OF_MEMORY("^(EXECABORT Transaction discarded because of: )?OOM"),
  TOO_LARGE("^ERR Protocol error: invalid bulk length"),
  WRONG_TYPE("^WRONGTYPE"),
  TLS_REQUIRED("^ERR this port requires TLS"),
  READ_ONLY("^READONLY "),
  /** Any other reply with the general prefix {@code ERR}. */
  GENERAL("^ERR"),
  OTHER("");

  private final Pattern pattern;

  RedisError(String pattern) {
    this.pattern = Pattern.compile(pattern);
  }

  /** Classifies the text of an error reply. */
  public static RedisError of(String reply) {
    return Stream.of(values())
        .filter(kind -> kind.pattern.matcher(reply).find())
        .findFirst()
        .orElseThrow();
  }
}
