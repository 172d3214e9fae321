package dev.trimaran.cache.core.script;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a script declares in its shebang, or a function when it is registered. */
public enum ScriptFlag {
  NO_WRITES,
  ALLOW_OOM,
  ALLOW_STALE,
  NO_CLUSTER,
  ALLOW_CROSS_SLOT_KEYS;

  /** As authors write it: {@code no-writes}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The flag that is written so, or null. */
  public static @Nullable ScriptFlag named(String text) {
    for (ScriptFlag flag : values()) {
      if (flag.text().equals(text)) {
        return flag;
      }
    }
    return null;
  }
}
