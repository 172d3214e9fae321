package dev.trimaran.cache.core.script;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A script or a function.
 *
 * @param name the SHA-1 of a script, the name of a function
 * @param flags what its author has declared
 * @param description of a function, for {@code FUNCTION LIST}
 */
public record Script(
    String name,
    Kind kind,
    Set<ScriptFlag> flags,
    @Nullable String description,
    Interpreter.Routine routine) {

  /** How the code came. */
  public enum Kind {
    /** Without a shebang: nobody knows whether it writes, until it does. */
    PLAIN,
    /** With a shebang: it counts as a write unless its flags deny that. */
    DECLARED,
    /** From a library; its flags count as those of a shebang. */
    FUNCTION
  }

  public boolean is(ScriptFlag flag) {
    return flags.contains(flag);
  }

  /** Whether a text may be the name of a function or of a library. */
  public static boolean isName(String text) {
    return text.matches("[A-Za-z0-9_]+");
  }
}
