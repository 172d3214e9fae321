package dev.trimaran.cache.core.commands.spec;

import java.util.Locale;

/** The properties of a command; {@code COMMAND INFO} shows them by these names. */
public enum Flag {
  WRITE,
  READONLY,
  DENYOOM,
  ADMIN,
  PUBSUB,
  NOSCRIPT,
  BLOCKING,
  LOADING,
  STALE,
  SKIP_MONITOR,
  SKIP_SLOWLOG,
  ASKING,
  FAST,
  NO_AUTH,
  NO_MULTI,
  NO_ASYNC_LOADING,
  ALLOW_BUSY,
  NO_MANDATORY_KEYS,
  MOVABLEKEYS;

  /** Returns the name that clients see, such as {@code skip_monitor}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
