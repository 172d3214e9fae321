package dev.trimaran.cache.node.lua;

/**
 * The {@code cmsgpack} library: MessagePack encoding with the API of lua-cmsgpack 0.4. Like
 * lua-cmsgpack, it does not support MessagePack's binary and extension types.
 */
final class MessagePackLibrary {

  /**
   * Tables nested deeper than this are packed as nil. This prevents endless recursion on a table
   * that contains itself.
   */
  private static final int MAX_DEPTH = 16;

  private static final int NIL = 0xC0;
  private static final int FALSE = 0xC2;
  private static final int TRUE = 0xC3;
  private static final int FLOAT = 0xCA;
  private static final int DOUBLE = 0xCB;
  private static final int UNSIGNED = 0xCC;
  private static final int SIGNED = 0xD0;
  private static final int STRING_8 = 0xD9;
  private static final int STRING_16 = 0xDA;
  private static final int ARRAY_16 = 0xDC;
  private static final int MAP_16 = 0xDE;
  private static final int SHORT_MAP = 0x80;
  private static final int SHORT_ARRAY = 0x90;
  private static final int SHORT_STRING = 0xA0;
  private static final int SHORT_NEGATIVE = 0xE0;

  private final Lua lua;
  private final ByteSink out;
  private byte[] in = new byte[0];
  private int at;

  MessagePackLibrary(Lua lua) {
    this.lua = lua;
    out = new ByteSink(lua);
  }

  void define(Lua table) {
    table.define("pack", lua -> pack());
    table.define("unpack", lua -> unpack(0, 0));
    table.define("unpack_one", _ -> unpack(1, lua.integerArgument(2, 0)));
    table.define(
        "unpack_limit", _ -> unpack((long) lua.numberArgument(2), lua.integerArgument(3, 0)));
  }

  private int pack() {
    int count = lua.top();
    if (count == 0) {
      throw lua.badArgument(0, "MessagePack pack needs input.");
    }
    out.clear();
    for (int i = 1; i <= count; i++) {
      pack(i, 0);
    }
    out.push();
    return 1;
  }

  private void pack(int index, int depth) {
    switch (lua.type(index)) {
      case Lua.STRING -> {
        lua.stringAt(index);
        packStringHeader(lua.length());
        out.addString(index);
      }
      case Lua.NUMBER -> packNumber(lua.number(index));
      case Lua.BOOLEAN -> out.add(lua.bool(index) ? TRUE : FALSE);
      case Lua.TABLE -> packTable(index, depth);
      default -> out.add(NIL);
    }
  }

  private void packStringHeader(long length) {
    if (length >= 32 && length <= 0xFF) {
      out.add(STRING_8);
      out.add((int) length);
    } else {
      packHeader(length, length < 32, SHORT_STRING, STRING_16);
    }
  }

  /**
   * Writes the type code and length of a string, array or map. In MessagePack, the type code for a
   * 32-bit length is the code for a 16-bit length plus one.
   */
  private void packHeader(long count, boolean isShort, int shortType, int type16) {
    if (isShort) {
      out.add(shortType | (int) count);
    } else {
      out.add(count <= 0xFFFF ? type16 : type16 + 1);
      out.addBigEndian(count, count <= 0xFFFF ? 2 : 4);
    }
  }

  private void packNumber(double number) {
    long integral = (long) number;
    if (integral == number && number < 0x1p63) {
      packInteger(integral);
    } else if ((float) number == number) {
      out.add(FLOAT);
      out.addBigEndian(Float.floatToRawIntBits((float) number), Float.BYTES);
    } else {
      out.add(DOUBLE);
      out.addBigEndian(Double.doubleToRawLongBits(number), Double.BYTES);
    }
  }

  /** Writes an integer. The type codes for 1, 2, 4 and 8 bytes are consecutive. */
  private void packInteger(long value) {
    if (value >= -32 && value <= 127) {
      out.add((int) value);
      return;
    }
    int bits =
        value < 0 ? 65 - Long.numberOfLeadingZeros(~value) : 64 - Long.numberOfLeadingZeros(value);
    int step = bits <= 8 ? 0 : bits <= 16 ? 1 : bits <= 32 ? 2 : 3;
    out.add((value < 0 ? SIGNED : UNSIGNED) + step);
    out.addBigEndian(value, 1 << step);
  }

  /** Writes a table as an array if its keys are exactly 1 to n, and otherwise as a map. */
  private void packTable(int table, int depth) {
    if (depth == MAX_DEPTH) {
      out.add(NIL);
      return;
    }
    reserve();
    int top = lua.top();
    int count = 0;
    double highest = 0;
    for (lua.pushNil(); lua.next(table); lua.pop()) {
      double key = lua.type(-2) == Lua.NUMBER ? lua.number(-2) : 0;
      highest = key >= 1 && key == Math.floor(key) ? Math.max(highest, key) : Double.NaN;
      count++;
    }
    if (highest == count) {
      packHeader(count, count < 16, SHORT_ARRAY, ARRAY_16);
      for (int i = 1; i <= count; i++) {
        lua.element(table, i);
        pack(top + 1, depth + 1);
        lua.pop();
      }
      return;
    }
    packHeader(count, count < 16, SHORT_MAP, MAP_16);
    for (lua.pushNil(); lua.next(table); lua.pop()) {
      pack(top + 1, depth + 1);
      pack(top + 2, depth + 1);
    }
  }

  /**
   * Unpacks values and returns them to Lua. If a limit or offset is given, the first result is the
   * offset of the next value.
   */
  private int unpack(long limit, long offset) {
    in = lua.stringArgument(1);
    lua.memory().releaseLater(() -> in = new byte[0]);
    if (limit < 0 || offset < 0) {
      throw LuaError.of(
          "Invalid request to unpack with offset of "
              + offset
              + " and limit of "
              + in.length
              + ".");
    }
    if (offset > in.length) {
      throw LuaError.of("Start offset " + offset + " greater than input length " + in.length + ".");
    }
    boolean all = limit == 0 && offset == 0;
    at = (int) offset;
    lua.top(0);
    lua.addWork(in.length);
    for (long count = 0; at < in.length && (all || count < limit); count++) {
      reserve();
      value();
    }
    if (!all) {
      lua.push(at == in.length ? -1 : at);
      lua.insert(1);
    }
    in = new byte[0];
    return lua.top();
  }

  private void value() {
    int type = (int) take(1);
    switch (type) {
      case NIL -> lua.pushNil();
      case FALSE, TRUE -> lua.push(type == TRUE);
      case FLOAT -> lua.push(Float.intBitsToFloat((int) take(Float.BYTES)));
      case DOUBLE -> lua.push(Double.longBitsToDouble(take(Double.BYTES)));
      case UNSIGNED, UNSIGNED + 1, UNSIGNED + 2, UNSIGNED + 3 ->
          lua.push((double) take(1 << (type - UNSIGNED)));
      case SIGNED, SIGNED + 1, SIGNED + 2, SIGNED + 3 -> {
        int unused = Long.SIZE - (8 << (type - SIGNED));
        lua.push((double) (take(1 << (type - SIGNED)) << unused >> unused));
      }
      case STRING_8, STRING_16, STRING_16 + 1 -> string(take(1 << (type - STRING_8)));
      case ARRAY_16, ARRAY_16 + 1 -> array(take(2 << (type - ARRAY_16)));
      case MAP_16, MAP_16 + 1 -> map(take(2 << (type - MAP_16)));
      default -> shortValue(type);
    }
  }

  private void shortValue(int type) {
    if (type < SHORT_MAP || type >= SHORT_NEGATIVE) {
      lua.push((byte) type);
    } else if (type < SHORT_ARRAY) {
      map(type - SHORT_MAP);
    } else if (type < SHORT_STRING) {
      array(type - SHORT_ARRAY);
    } else if (type < NIL) {
      string(type - SHORT_STRING);
    } else {
      throw LuaError.of("Bad data format in input.");
    }
  }

  private void string(long length) {
    expect(length);
    lua.push(in, at, (int) length);
    at += (int) length;
  }

  private void array(long count) {
    reserve();
    lua.newTable((int) Math.min(count, in.length - at), 0);
    for (int i = 1; i <= count; i++) {
      value();
      lua.setElement(-2, i);
    }
  }

  private void map(long count) {
    reserve();
    lua.newTable(0, 0);
    for (long i = 0; i < count; i++) {
      value();
      value();
      int type = lua.type(-2);
      if (type == Lua.NIL || (type == Lua.NUMBER && Double.isNaN(lua.number(-2)))) {
        throw LuaError.of("table index is " + (type == Lua.NIL ? "nil" : "NaN"));
      }
      lua.checkRoom(0);
      lua.set(-3);
    }
  }

  private long take(int bytes) {
    expect(bytes);
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value = value << 8 | (in[at++] & 0xFF);
    }
    return value;
  }

  private void expect(long bytes) {
    if (bytes > in.length - at) {
      throw LuaError.of("Missing bytes in input.");
    }
  }

  private void reserve() {
    if (!lua.reserve(4)) {
      throw LuaError.of("stack overflow (too many nested values, or too many results)");
    }
  }
}
