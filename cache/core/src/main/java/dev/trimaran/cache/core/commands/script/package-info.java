/**
 * Scripts and functions: the commands {@code EVAL}, {@code SCRIPT}, {@code FCALL} and {@code
 * FUNCTION}, and the code that they store.
 *
 * <p>The cache's core module does not depend on a scripting language. Another module implements the
 * language behind the {@link dev.trimaran.cache.core.commands.script.Interpreter} interface. A
 * script runs as follows:
 *
 * <pre>
 *   EVAL or FCALL        finds or compiles the Script, and passes it to
 *   ScriptRunner         (implemented by the engine), which runs the compiled code, an
 *   Interpreter.Routine  (implemented by the language module), which calls back into
 *   ScriptHost           (implemented by the engine) to run commands (redis.call)
 *                        and to check whether the script has been killed
 * </pre>
 *
 * <p>The engine treats the requests that a script sends like the requests in a transaction. The
 * append-only log and the replicas therefore receive the individual writes of a script, never the
 * script itself.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.commands.script;

import org.jspecify.annotations.NullMarked;
