/**
 * Runs Redis scripts and functions on the native Lua 5.1 interpreter. The Lua libraries that Redis
 * adds ({@code redis}, {@code cjson}, {@code cmsgpack}, {@code bit} and {@code struct}) and {@code
 * math.random} are implemented in Java. A function that is written in Java and called from Lua is a
 * <em>host function</em>.
 *
 * <p>The main classes form layers, from top to bottom:
 *
 * <ul>
 *   <li>{@code LuaInterpreter} compiles and runs scripts for the cache.
 *   <li>{@code Sandbox} sets up the restricted environment in which scripts run.
 *   <li>{@code Lua} wraps one Lua state, and {@code LuaMemory} allocates its memory.
 *   <li>{@code CApi} calls the native library, through {@code Foreign} and {@code NativeMemory}.
 * </ul>
 *
 * <p>Lua raises errors with {@code longjmp}, which must never cross a Java stack frame. Java
 * therefore calls only C API functions that cannot raise an error. For example, tables are accessed
 * without metamethods, and {@link dev.trimaran.cache.node.lua.LuaMemory} never denies an allocation
 * that Java initiates. A host function reports failure by throwing a {@link
 * dev.trimaran.cache.node.lua.LuaError}. {@link dev.trimaran.cache.node.lua.Lua} catches that
 * exception and makes the interpreter raise the error after the function has returned.
 *
 * <p>Everything in this package runs on the cache's event loop. See {@code docs/internals/cache.md}
 * for details.
 */
@NullMarked
package dev.trimaran.cache.node.lua;

import org.jspecify.annotations.NullMarked;
