package dev.trimaran.cache.core.commands.script;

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

  private static final int FUNCTION_BYTES = 320;

  /** How the code was declared. */
  public enum Kind {
    /**
     * A script without a shebang (a first line that starts with {@code #!}). Such a script declares
     * no flags, so whether it writes is not known in advance.
     */
    PLAIN,
    /**
     * A script with a shebang. The script is assumed to write unless its shebang declares the
     * {@code no-writes} flag.
     */
    DECLARED,
    /**
     * A function in a library. It is assumed to write unless it declares the {@code no-writes}
     * flag.
     */
    FUNCTION
  }

  public boolean is(ScriptFlag flag) {
    return flags.contains(flag);
  }

  /** Returns whether the text is a valid function or library name. */
  public static boolean isValidName(String text) {
    return text.matches("[A-Za-z0-9_]+");
  }

  /** Returns the approximate heap that a function with this name and description needs. */
  public static long bytes(String name, @Nullable String description) {
    return FUNCTION_BYTES
        + 2L * name.length()
        + (description == null ? 0 : 4L * description.length());
  }
}
