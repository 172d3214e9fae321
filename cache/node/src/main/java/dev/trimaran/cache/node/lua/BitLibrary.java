package dev.trimaran.cache.node.lua;

import java.util.HexFormat;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;

/** The {@code bit} library: 32-bit operations with the API of Lua BitOp 1.0. */
final class BitLibrary {

  /**
   * A constant for converting a double to a 32-bit integer. After it is added to a number, the low
   * bits of the sum's binary representation hold that number, rounded to an integer.
   */
  private static final double TO_INT_BIAS = 0x1.8p52;

  private BitLibrary() {}

  static void define(Lua lua) {
    unary(lua, "tobit", value -> value);
    unary(lua, "bnot", value -> ~value);
    unary(lua, "bswap", Integer::reverseBytes);
    folding(lua, "band", (left, right) -> left & right);
    folding(lua, "bor", (left, right) -> left | right);
    folding(lua, "bxor", (left, right) -> left ^ right);
    binary(lua, "lshift", (value, shift) -> value << shift);
    binary(lua, "rshift", (value, shift) -> value >>> shift);
    binary(lua, "arshift", (value, shift) -> value >> shift);
    binary(lua, "rol", Integer::rotateLeft);
    binary(lua, "ror", Integer::rotateRight);
    lua.define("tohex", BitLibrary::toHex);
  }

  private static int bits(Lua lua, int index) {
    return (int) Double.doubleToRawLongBits(lua.numberArgument(index) + TO_INT_BIAS);
  }

  private static int pushResult(Lua lua, int value) {
    lua.push(value);
    return 1;
  }

  private static void unary(Lua table, String name, IntUnaryOperator operation) {
    table.define(name, lua -> pushResult(lua, operation.applyAsInt(bits(lua, 1))));
  }

  private static void binary(Lua table, String name, IntBinaryOperator operation) {
    table.define(name, lua -> pushResult(lua, operation.applyAsInt(bits(lua, 1), bits(lua, 2))));
  }

  private static void folding(Lua table, String name, IntBinaryOperator operation) {
    table.define(
        name,
        lua -> {
          int value = bits(lua, 1);
          for (int i = lua.top(); i > 1; i--) {
            value = operation.applyAsInt(value, bits(lua, i));
          }
          return pushResult(lua, value);
        });
  }

  /** Formats a number as hexadecimal. A negative digit count selects uppercase. */
  private static int toHex(Lua lua) {
    int value = bits(lua, 1);
    long digits = lua.type(2) == Lua.NONE ? 8 : bits(lua, 2);
    HexFormat format = digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
    lua.push(format.toHexDigits(value, (int) Math.min(8, Math.abs(digits))));
    return 1;
  }
}
