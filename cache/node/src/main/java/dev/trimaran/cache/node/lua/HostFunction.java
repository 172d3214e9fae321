package dev.trimaran.cache.node.lua;

/** A function that is implemented in Java and called by scripts. */
@FunctionalInterface
interface HostFunction {

  /**
   * Reads the arguments from the Lua stack and pushes the results.
   *
   * @return the number of results
   * @throws LuaError to raise an error in the calling script
   */
  int call(Lua lua);
}
