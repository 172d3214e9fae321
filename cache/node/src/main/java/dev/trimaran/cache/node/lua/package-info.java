/**
 * Lua 5.1 for scripts and functions: the real interpreter, a native library, with Redis's libraries
 * written in Java.
 *
 * <pre>
 *   LuaInterpreter -> Sandbox -> Lua -> CApi -> the native library
 *                        |        ^                |          |
 *      redis, cjson, cmsgpack,    +- HostFunction -+      LuaMemory
 *      bit, struct, math.random
 * </pre>
 *
 * <p>Lua raises an error by {@code longjmp}, which must never cross a Java frame. So Java calls
 * only functions that raise none: it reads and writes tables raw, and {@link
 * dev.trimaran.cache.node.lua.LuaMemory} refuses no memory while Java has called. A function in
 * Java fails by a {@link dev.trimaran.cache.node.lua.LuaError}, which {@link
 * dev.trimaran.cache.node.lua.Lua} lets the interpreter raise after the function has returned.
 *
 * <p>Everything here belongs to the cache's loop. More in docs/internals/cache.md, section
 * "Scripts".
 */
@NullMarked
package dev.trimaran.cache.node.lua;

import org.jspecify.annotations.NullMarked;
