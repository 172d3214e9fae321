package dev.trimaran.cache.core.script;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A script or a function.
 *
 * @param name the SHA-1 digest of a script, or the name of a function
 * @param flags the declared flags
 * @param description a function's description for {@code FUNCTION LIST}
 */
public record Script(
    String name,
    Kind kind,
    Set<ScriptFlag> flags,
    @Nullable String description,
    Interpreter.Routine routine) {

  /** How the code was declared. */
  public enum Kind {
    /** A script without a shebang. Whether it writes is not known in advance. */
    PLAIN,
    /**
     * A script with a shebang. It is treated as a write unless it has the {@code no-writes} flag.
     */
    DECLARED,
    /** A library function. Its flags have the same meaning as in a shebang. */
    FUNCTION
  }

  public boolean is(ScriptFlag flag) {
    return flags.contains(flag);
  }

  /** Returns whether the text is a valid function or library name. */
  public static boolean isName(String text) {
    return text.matches("[A-Za-z0-9_]+");
  }
}
