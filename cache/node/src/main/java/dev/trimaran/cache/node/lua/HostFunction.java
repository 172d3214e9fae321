package dev.trimaran.cache.node.lua;

/** A function that scripts call, written in Java. */
@FunctionalInterface
interface HostFunction {

  /**
   * Reads its arguments from the stack, and pushes its results.
   *
   * @return the number of results
   * @throws LuaError for the script that has called
   */
  int call(Lua lua);
}
