/**
 * Runs scripts and functions on the native Lua 5.1 interpreter, with Redis's Lua libraries
 * implemented in Java.
 *
 * <pre>
 *   LuaInterpreter -> Sandbox -> Lua -> CApi -> the native library
 *                        |        ^                |          |
 *      redis, cjson, cmsgpack,    +- HostFunction -+      LuaMemory
 *      bit, struct, math.random
 * </pre>
 *
 * <p>Lua raises errors with {@code longjmp}, which must never cross a Java stack frame. Java
 * therefore calls only C API functions that cannot raise an error. For example, tables are accessed
 * without metamethods, and {@link dev.trimaran.cache.node.lua.LuaMemory} never denies an allocation
 * that Java initiates. A host function (a function written in Java) reports failure by throwing a
 * {@link dev.trimaran.cache.node.lua.LuaError}. {@link dev.trimaran.cache.node.lua.Lua} catches
 * that exception and makes the interpreter raise the error after the function has returned.
 *
 * <p>Everything in this package runs on the cache's event loop. See {@code docs/internals/cache.md}
 * for details.
 */
@NullMarked
package dev.trimaran.cache.node.lua;

import org.jspecify.annotations.NullMarked;
