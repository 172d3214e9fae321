package dev.trimaran.cache.core.commands.script;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A flag that describes the behavior of a script or function. A script declares its flags in its
 * first ({@code #!}) line, and a function declares them when it is registered.
 */
public enum ScriptFlag {
  NO_WRITES,
  ALLOW_OOM,
  ALLOW_STALE,
  NO_CLUSTER,
  ALLOW_CROSS_SLOT_KEYS;

  /** Returns the name used in source code, such as {@code no-writes}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the flag with the given name, or null. */
  public static @Nullable ScriptFlag fromText(String text) {
    for (ScriptFlag flag : values()) {
      if (flag.text().equals(text)) {
        return flag;
      }
    }
    return null;
  }
}
