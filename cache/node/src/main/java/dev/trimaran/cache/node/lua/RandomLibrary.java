package dev.trimaran.cache.node.lua;

/**
 * Implements {@code math.random} and {@code math.randomseed} with POSIX's {@code lrand48}
 * generator, so that a given seed produces the same numbers as in Redis.
 */
final class RandomLibrary {

  private static final long FACTOR = 0x5DEECE66DL;
  private static final long INCREMENT = 0xB;
  private static final long MASK = (1L << 48) - 1;

  private long state;

  RandomLibrary(long seed) {
    state = seed & MASK;
  }

  void define(Lua lua) {
    lua.define("random", this::random);
    lua.define("randomseed", this::seed);
  }

  private int seed(Lua lua) {
    state = ((long) lua.numberArgument(1) << 16 | 0x330E) & MASK;
    return 0;
  }

  private int random(Lua lua) {
    state = (state * FACTOR + INCREMENT) & MASK;
    double fraction = (double) ((state >>> 17) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
    int count = lua.top();
    if (count > 2) {
      throw LuaError.of("wrong number of arguments");
    }
    if (count == 0) {
      lua.push(fraction);
      return 1;
    }
    long low = count == 1 ? 1 : (long) lua.numberArgument(1);
    long high = (long) lua.numberArgument(count);
    if (low > high) {
      throw lua.badArgument(count, "interval is empty");
    }
    lua.push(Math.floor(fraction * ((double) high - low + 1)) + low);
    return 1;
  }
}
