/**
 * Scripts and functions: the commands {@code EVAL}, {@code SCRIPT}, {@code FCALL} and {@code
 * FUNCTION}, and the code that they store.
 *
 * <pre>{@code
 * EVAL, FCALL -> Script -> ScriptRunner -> Interpreter.Routine      outside the core
 *                               ^                 |
 *                               +-- ScriptHost <--+   redis.call, and periodic kill checks
 * }</pre>
 *
 * <p>The cache's core module does not depend on a scripting language. The language is provided from
 * outside, through the {@link dev.trimaran.cache.core.script.Interpreter} interface. The engine
 * runs each request from a script like a request in a transaction. The append-only log and the
 * replicas therefore receive the individual writes of a script, never the script itself.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.script;

import org.jspecify.annotations.NullMarked;
