/**
 * Scripts and functions: the commands {@code EVAL}, {@code SCRIPT}, {@code FCALL} and {@code
 * FUNCTION}, and the code that they keep.
 *
 * <pre>{@code
 * EVAL, FCALL -> Script -> ScriptRunner -> Interpreter.Routine      in the shell
 *                               ^                 |
 *                               +-- ScriptHost <--+   redis.call, and "may I go on?"
 * }</pre>
 *
 * <p>The core knows no language. The shell fills the port {@link
 * dev.trimaran.cache.core.script.Interpreter}, and the engine runs each request of a script as it
 * runs one of a transaction. So the journal gets the effects of a script, never the script.
 *
 * <p>More in docs/internals/cache.md, section "Scripts".
 */
@NullMarked
package dev.trimaran.cache.core.script;

import org.jspecify.annotations.NullMarked;
