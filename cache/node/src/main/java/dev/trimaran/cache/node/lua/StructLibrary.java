package dev.trimaran.cache.node.lua;

/** The {@code struct} library: packs and unpacks C structures with the API of Lua struct 0.2. */
final class StructLibrary {

  private static final int MAX_INTEGER_BYTES = 32;
  private static final int DEFAULT_ALIGNMENT = 8;

  private final ByteSink out;

  StructLibrary(Lua lua) {
    out = new ByteSink(lua);
  }

  void define(Lua lua) {
    lua.define("pack", this::pack);
    lua.define("unpack", StructLibrary::unpack);
    lua.define("size", StructLibrary::size);
  }

  /** Parses the format string that is passed to a {@code struct} function, one option at a time. */
  private static final class Format {
    private final Lua lua;
    private final byte[] text;
    private int at;
    private int alignment = 1;
    boolean bigEndian;
    char option;
    int size;

    Format(Lua lua) {
      this.lua = lua;
      text = lua.stringArgument(1);
    }

    /** Advances to the next option that consumes or produces bytes. Returns false at the end. */
    boolean next() {
      while (at < text.length && text[at] != 0) {
        option = (char) (text[at++] & 0xFF);
        size = -1;
        switch (option) {
          case 'b', 'B', 'x' -> size = 1;
          case 'h', 'H' -> size = Short.BYTES;
          case 'f' -> size = Float.BYTES;
          case 'l', 'L', 'T', 'd' -> size = Long.BYTES;
          case 'i', 'I' -> size = integerSize();
          case 'c' -> size = number(1);
          case 's' -> size = 0;
          case '<', '>' -> bigEndian = option == '>';
          case '!' -> alignment = alignment();
          case ' ' -> {}
          default -> throw lua.badArgument(1, "invalid format option '" + option + "'");
        }
        if (size >= 0) {
          return true;
        }
      }
      return false;
    }

    private int integerSize() {
      int bytes = number(Integer.BYTES);
      if (bytes > MAX_INTEGER_BYTES) {
        throw LuaError.of(
            "integral size " + bytes + " is larger than limit of " + MAX_INTEGER_BYTES);
      }
      return bytes;
    }

    private int alignment() {
      int bytes = number(DEFAULT_ALIGNMENT);
      if (Integer.bitCount(bytes) != 1) {
        throw LuaError.of("alignment " + bytes + " is not a power of 2");
      }
      return bytes;
    }

    private int number(int fallback) {
      int from = at;
      long value = 0;
      while (at < text.length && text[at] >= '0' && text[at] <= '9') {
        value = 10 * value + (text[at++] - '0');
        if (value > Integer.MAX_VALUE) {
          throw LuaError.of("integral size overflow");
        }
      }
      return at == from ? fallback : (int) value;
    }

    /** Returns the number of padding bytes needed to align the value at the offset. */
    int padding(long offset) {
      int unit = Math.min(size, alignment);
      return size == 0 || option == 'c' ? 0 : (int) (unit - (offset & (unit - 1))) & (unit - 1);
    }

    /** Returns the bit shift for the byte at the given index within the value. */
    int shift(int index) {
      return 8 * (bigEndian ? size - 1 - index : index);
    }
  }

  private int pack(Lua lua) {
    Format format = new Format(lua);
    lua.pushNil(); // As in the C library, the first missing argument is reported as nil.
    out.clear();
    int argument = 2;
    while (format.next()) {
      for (int i = format.padding(out.length()); i > 0; i--) {
        out.add(0);
      }
      switch (format.option) {
        case 'x' -> out.add(0);
        case 'c', 's' -> packString(lua, format, argument++);
        default -> packNumber(format, lua.numberArgument(argument++));
      }
    }
    out.push();
    return 1;
  }

  private void packString(Lua lua, Format format, int argument) {
    byte[] text = lua.stringArgument(argument);
    if (text.length < format.size) {
      throw lua.badArgument(argument + 1, "string too short");
    }
    out.add(text, 0, format.size == 0 ? text.length : format.size);
    if (format.option == 's') {
      out.add(0);
    }
  }

  private void packNumber(Format format, double number) {
    long bits =
        switch (format.option) {
          case 'f' -> Float.floatToRawIntBits((float) number);
          case 'd' -> Double.doubleToRawLongBits(number);
          default -> number < 0x1p63 ? (long) number : (long) (number - 0x1p63) + Long.MIN_VALUE;
        };
    for (int i = 0; i < format.size; i++) {
      out.add(format.shift(i) < Long.SIZE ? (int) (bits >>> format.shift(i)) : 0);
    }
  }

  private static int unpack(Lua lua) {
    Format format = new Format(lua);
    byte[] data = lua.stringArgument(2);
    long at = lua.integerArgument(3, 1) - 1;
    if (at == -1) {
      throw lua.badArgument(3, "offset must be 1 or greater");
    }
    lua.top(0);
    while (format.next()) {
      at += format.padding(at);
      expect(lua, data, at, format.size);
      if (!lua.reserve(2)) {
        throw LuaError.of("stack overflow (too many results)");
      }
      switch (format.option) {
        case 'x' -> at++;
        case 'c' -> at += unpackCounted(lua, format, data, (int) at);
        case 's' -> at += unpackTerminated(lua, data, (int) at);
        default -> {
          lua.push(unpackNumber(format, data, (int) at));
          at += format.size;
        }
      }
    }
    lua.push((double) (at + 1));
    return lua.top();
  }

  private static void expect(Lua lua, byte[] data, long at, long size) {
    if (at < 0 || size < 0 || size > data.length - at) {
      throw lua.badArgument(2, "data string too short");
    }
  }

  /**
   * Unpacks a fixed-length string. With the format option {@code c0}, the length is the value that
   * was unpacked just before. That length is then removed from the results.
   */
  private static int unpackCounted(Lua lua, Format format, byte[] data, int at) {
    long size = format.size;
    if (size == 0) {
      if (lua.top() == 0 || !lua.isNumber(-1)) {
        throw LuaError.of("format 'c0' needs a previous size");
      }
      size = (long) lua.number(-1);
      lua.pop();
      expect(lua, data, at, size);
    }
    lua.push(data, at, (int) size);
    return (int) size;
  }

  private static int unpackTerminated(Lua lua, byte[] data, int at) {
    for (int end = at; end < data.length; end++) {
      if (data[end] == 0) {
        lua.push(data, at, end - at);
        return end - at + 1;
      }
    }
    throw LuaError.of("unfinished string in data");
  }

  private static double unpackNumber(Format format, byte[] data, int at) {
    long bits = 0;
    for (int i = 0; i < format.size; i++) {
      bits |= format.shift(i) < Long.SIZE ? (data[at + i] & 0xFFL) << format.shift(i) : 0;
    }
    int unused = Math.max(0, Long.SIZE - 8 * format.size);
    return switch (format.option) {
      case 'f' -> Float.intBitsToFloat((int) bits);
      case 'd' -> Double.longBitsToDouble(bits);
      case 'b', 'h', 'i', 'l' -> (double) (bits << unused >> unused);
      default -> bits >= 0 ? (double) bits : (double) (bits >>> 1 | (bits & 1)) * 2;
    };
  }

  private static int size(Lua lua) {
    Format format = new Format(lua);
    long size = 0;
    while (format.next()) {
      if (format.size == 0 && (format.option == 's' || format.option == 'c')) {
        String option = format.option == 's' ? "s" : "c0";
        throw lua.badArgument(1, "option '" + option + "' has no fixed size");
      }
      size += format.padding(size) + (long) format.size;
    }
    lua.push((double) size);
    return 1;
  }
}
