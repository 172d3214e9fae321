package dev.trimaran.client.cache;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of error replies in the Redis protocol. The first constant that matches applies. */
public enum RedisError {
  /** The primary applied a write, but too few replicas confirmed it. */
  OUTCOME_UNKNOWN("may or may not last"),
  DENIED("^(NOAUTH|WRONGPASS|NOPERM)"),
  /** The request had no effect, and may succeed later or on another node. */
  TEMPORARY("^(CLUSTERDOWN|TRYAGAIN|MOVED|ASK|LOADING|BUSY|MASTERDOWN|NOREPLICAS) "),
  OUT_OF_MEMORY("^OOM"),
  WRONG_TYPE("^WRONGTYPE"),
  TLS_REQUIRED("^ERR this port requires TLS"),
  UNKNOWN_COMMAND("^ERR unknown command"),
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
