package dev.trimaran.cache.node.lua;

import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.HexFormat;

/** Implements {@code cjson.encode}. */
final class JsonEncoder {

  private final Lua lua;
  private final ByteSink out;
  private final ByteSink text;
  private final JsonSettings settings;

  JsonEncoder(Lua lua, JsonSettings settings) {
    this.lua = lua;
    this.settings = settings;
    out = new ByteSink(lua);
    text = new ByteSink(lua);
  }

  int encode() {
    if (lua.top() != 1) {
      throw lua.badArgument(1, "expected 1 argument");
    }
    out.clear();
    value(1, 0);
    out.push();
    text.clear();
    return 1;
  }

  private void value(int index, int depth) {
    switch (lua.type(index)) {
      case Lua.STRING -> string(index);
      case Lua.NUMBER -> number(lua.number(index));
      case Lua.BOOLEAN -> out.add(lua.bool(index) ? "true" : "false");
      case Lua.NIL, Lua.POINTER -> out.add("null");
      case Lua.TABLE -> table(index, depth + 1);
      default -> throw rejected(lua.typeName(index), "type not supported");
    }
  }

  private static LuaError rejected(String type, String reason) {
    return LuaError.of("Cannot serialise " + type + ": " + reason);
  }

  private void string(int index) {
    text.clear().addString(index);
    out.add('"');
    int written = 0;
    for (int i = 0; i < text.length(); i++) {
      int octet = text.array()[i] & 0xFF;
      if (octet < ' ' || octet == '"' || octet == '/' || octet == '\\' || octet == 0x7F) {
        out.add(text.array(), written, i - written);
        escape(octet);
        written = i + 1;
      }
    }
    out.add(text.array(), written, text.length() - written);
    out.add('"');
  }

  private void escape(int octet) {
    int escape = JsonDecoder.ESCAPED.indexOf(octet);
    if (escape >= 0) {
      out.add('\\');
      out.add(JsonDecoder.ESCAPES.charAt(escape));
    } else {
      out.add("\\u00" + HexFormat.of().toHexDigits((byte) octet));
    }
  }

  private void number(double number) {
    if (Double.isFinite(number) || settings.encodesInvalid == JsonSettings.ON) {
      out.add(Numbers.format(number, settings.precision));
    } else if (settings.encodesInvalid == JsonSettings.AS_NULL) {
      out.add("null");
    } else {
      throw rejected("number", "must not be NaN or Inf");
    }
  }

  private void table(int table, int depth) {
    if (depth > settings.encodeDepth || !lua.reserve(3)) {
      throw LuaError.of("Cannot serialise, excessive nesting (" + depth + ")");
    }
    int top = lua.top();
    int length = arrayLength(table);
    lua.top(top);
    if (length == 0) {
      object(table, depth);
      return;
    }
    for (int i = 1; i <= length; i++) {
      out.add(i == 1 ? '[' : ',');
      lua.element(table, i);
      value(top + 1, depth);
      lua.pop();
    }
    out.add(']');
  }

  /**
   * Returns the length of the JSON array for a Lua table, which is the table's highest key. Returns
   * 0 if the table must be encoded as a JSON object instead, for example because a key is not a
   * positive integer.
   */
  private int arrayLength(int table) {
    long count = 0;
    int highest = 0;
    for (lua.pushNil(); lua.next(table); lua.pop()) {
      double key = lua.type(-2) == Lua.NUMBER ? lua.number(-2) : 0;
      if (key < 1 || key != Math.floor(key)) {
        return 0;
      }
      highest = Math.max(highest, (int) key);
      count++;
    }
    boolean sparse =
        settings.sparseRatio > 0
            && highest > count * settings.sparseRatio
            && highest > settings.sparseSafe;
    if (sparse && settings.convertsSparse != JsonSettings.ON) {
      throw rejected("table", "excessively sparse array");
    }
    return sparse ? 0 : highest;
  }

  private void object(int table, int depth) {
    int key = lua.top() + 1;
    out.add('{');
    int begin = out.length();
    for (lua.pushNil(); lua.next(table); lua.pop()) {
      out.add(out.length() == begin ? "" : ",");
      switch (lua.type(key)) {
        case Lua.STRING -> string(key);
        case Lua.NUMBER -> {
          out.add('"');
          number(lua.number(key));
          out.add('"');
        }
        default -> throw rejected(lua.typeName(key), "table key must be a number or string");
      }
      out.add(':');
      value(key + 1, depth);
    }
    out.add('}');
  }
}
