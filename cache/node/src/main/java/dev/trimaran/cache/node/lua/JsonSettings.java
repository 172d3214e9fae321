package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.function.Consumer;

/**
 * The {@code cjson} settings, and the Lua functions that read and change them. Each script starts
 * with the defaults, so that one script cannot affect another script's output.
 */
final class JsonSettings {

  static final int ON = 1;
  static final int AS_NULL = 2;

  private static final List<String> SWITCH = List.of("off", "on");
  private static final List<String> SWITCH_OR_NULL = List.of("off", "on", "null");
  private static final int MAX_DIGITS = 14;
  private static final int DEFAULT_DEPTH = 1000;

  int convertsSparse;
  int sparseRatio;
  int sparseSafe;
  int encodeDepth;
  int decodeDepth;
  int precision;
  int encodesInvalid;
  int decodesInvalid;
  private int keepsBuffer;

  JsonSettings() {
    reset();
  }

  void reset() {
    convertsSparse = 0;
    sparseRatio = 2;
    sparseSafe = 10;
    encodeDepth = DEFAULT_DEPTH;
    decodeDepth = DEFAULT_DEPTH;
    precision = MAX_DIGITS;
    encodesInvalid = 0;
    decodesInvalid = ON;
    keepsBuffer = ON;
  }

  /** Populates the {@code cjson} table with the API of Lua CJSON 2.1. */
  void define(Lua table) {
    JsonEncoder encoder = new JsonEncoder(table, this);
    JsonDecoder decoder = new JsonDecoder(table, this);
    table.define("encode", lua -> encoder.encode());
    table.define("decode", lua -> decoder.decode());
    table.pushNull();
    table.setField("null");
    setting(
        table,
        "encode_sparse_array",
        3,
        lua -> {
          convertsSparse = choice(lua, 1, convertsSparse, SWITCH);
          sparseRatio = integer(lua, 2, sparseRatio, 0, Integer.MAX_VALUE);
          sparseSafe = integer(lua, 3, sparseSafe, 0, Integer.MAX_VALUE);
        });
    setting(
        table,
        "encode_max_depth",
        1,
        lua -> encodeDepth = integer(lua, 1, encodeDepth, 1, Integer.MAX_VALUE));
    setting(
        table,
        "decode_max_depth",
        1,
        lua -> decodeDepth = integer(lua, 1, decodeDepth, 1, Integer.MAX_VALUE));
    setting(
        table,
        "encode_number_precision",
        1,
        lua -> precision = integer(lua, 1, precision, 1, MAX_DIGITS));
    setting(
        table, "encode_keep_buffer", 1, lua -> keepsBuffer = choice(lua, 1, keepsBuffer, SWITCH));
    setting(
        table,
        "encode_invalid_numbers",
        1,
        lua -> encodesInvalid = choice(lua, 1, encodesInvalid, SWITCH_OR_NULL));
    setting(
        table,
        "decode_invalid_numbers",
        1,
        lua -> decodesInvalid = choice(lua, 1, decodesInvalid, SWITCH));
  }

  /**
   * Defines a Lua function that reads and changes one or more related settings. The function takes
   * one argument per setting, updates the settings whose argument is not nil, and returns the
   * current values of all of them.
   */
  private static void setting(Lua table, String name, int values, Consumer<Lua> change) {
    table.define(
        name,
        lua -> {
          if (lua.top() > values) {
            throw lua.badArgument(values + 1, "found too many arguments");
          }
          lua.top(values);
          change.accept(lua);
          return values;
        });
  }

  private static int integer(Lua lua, int index, int current, int min, int max) {
    long value = lua.integerArgument(index, current);
    if (value < min || value > max) {
      throw lua.badArgument(1, "expected integer between " + min + " and " + max);
    }
    lua.push((double) value);
    return (int) value;
  }

  private static int choice(Lua lua, int index, int current, List<String> words) {
    int value = current;
    if (lua.type(index) == Lua.BOOLEAN) {
      value = lua.bool(index) ? ON : 0;
    } else if (lua.type(index) != Lua.NIL) {
      String word = new String(lua.stringArgument(index), ISO_8859_1);
      value = words.indexOf(word);
      if (value < 0) {
        throw lua.badArgument(index, "invalid option '" + word + "'");
      }
    }
    if (value == AS_NULL) {
      lua.push(words.get(value));
    } else {
      lua.push(value == ON);
    }
    return value;
  }
}
