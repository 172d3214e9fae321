/**
 * Scripts and functions: the commands {@code EVAL}, {@code SCRIPT}, {@code FCALL} and {@code
 * FUNCTION}, and the code that they store.
 *
 * <pre>{@code
 * EVAL, FCALL -> Script -> ScriptRunner -> Interpreter.Routine      in the shell
 *                               ^                 |
 *                               +-- ScriptHost <--+   redis.call, and periodic kill checks
 * }</pre>
 *
 * <p>The core does not depend on a scripting language. The shell implements the port {@link
 * dev.trimaran.cache.core.script.Interpreter}, and the engine runs each request from a script like
 * a request in a transaction. The journal therefore records the effects of a script, never the
 * script itself.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.script;

import org.jspecify.annotations.NullMarked;
