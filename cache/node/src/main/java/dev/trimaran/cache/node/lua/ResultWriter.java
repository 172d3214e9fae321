package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.cache.core.protocol.reply.Reply;

/** Converts a script's return value to a reply, following the rules of Redis's scripting API. */
final class ResultWriter {

  private static final byte[] LINE_END = {'\r', '\n'};
  private static final int FORMAT_BYTES = 3;

  /**
   * The amount of work, measured in bytes, that is reported to {@link Lua#addWork} for each
   * converted table. Reporting work makes it possible to abort a conversion that takes too long.
   */
  private static final int TABLE_WORK = 64;

  private final Lua lua;
  private final ByteSink bytes;
  private boolean hasBooleans;

  ResultWriter(Lua lua) {
    this.lua = lua;
    bytes = new ByteSink(lua);
  }

  /**
   * Pops the top value and writes it as a reply.
   *
   * @param resp3 whether the script selected RESP3, which has a boolean type
   */
  void write(Reply reply, boolean resp3) {
    hasBooleans = resp3;
    value(reply, lua.top());
    bytes.clear();
  }

  /** Writes a single-line reply, replacing line breaks in the text with spaces. */
  static void line(Reply reply, char kind, String text) {
    reply.raw((kind + text.replace('\r', ' ').replace('\n', ' ')).getBytes(ISO_8859_1));
    reply.raw(LINE_END);
  }

  /** Writes the value at an index, and pops it and everything above it. */
  private void value(Reply reply, int index) {
    switch (lua.type(index)) {
      case Lua.STRING -> {
        bytes.clear().addString(index);
        reply.bulk(bytes.array(), 0, bytes.length());
      }
      case Lua.NUMBER -> reply.integer(toInteger(lua.number(index)));
      case Lua.BOOLEAN -> bool(reply, lua.bool(index));
      case Lua.TABLE -> table(reply, index);
      default -> reply.nil();
    }
    lua.top(index - 1);
  }

  /**
   * Converts to an integer. Out-of-range values become {@code Long.MIN_VALUE}, as in Redis on
   * x86-64.
   */
  private static long toInteger(double number) {
    return Math.abs(number) < 0x1p63 ? (long) number : Long.MIN_VALUE;
  }

  private void bool(Reply reply, boolean value) {
    if (hasBooleans) {
      reply.bool(value);
    } else if (value) {
      reply.integer(1);
    } else {
      reply.nil();
    }
  }

  private void table(Reply reply, int table) {
    lua.addWork(TABLE_WORK);
    if (reply.hasOverflowed()) {
      // Stop here. Otherwise a table with two references to itself would take exponential time.
      return;
    }
    if (!lua.reserve(12)) {
      reply.error("ERR reached lua stack limit");
    } else if (!writeSpecial(reply, table)) {
      lua.top(table);
      list(reply, table);
    }
  }

  /**
   * Writes a table that represents a special reply type, such as an error, a map or a set. Returns
   * false, without writing anything, for an ordinary table.
   */
  private boolean writeSpecial(Reply reply, int table) {
    if (lua.field(table, "err") == Lua.STRING) {
      line(reply, '-', lua.text(-1).replaceAll("(?<![\r\n])[\r\n]++\\z", ""));
    } else if (lua.field(table, "ok") == Lua.STRING) {
      line(reply, '+', lua.text(-1));
    } else if (lua.field(table, "double") == Lua.NUMBER) {
      reply.number(lua.number(-1));
    } else if (lua.field(table, "big_number") == Lua.STRING) {
      bigNumber(reply, lua.text(-1).replace('\r', ' ').replace('\n', ' '));
    } else if (lua.field(table, "map") == Lua.TABLE) {
      pairs(reply, lua.top(), true);
    } else if (lua.field(table, "set") == Lua.TABLE) {
      pairs(reply, lua.top(), false);
    } else {
      return lua.field(table, "verbatim_string") == Lua.TABLE && verbatim(reply, lua.top());
    }
    return true;
  }

  private static void bigNumber(Reply reply, String digits) {
    if (reply.resp3()) {
      line(reply, '(', digits);
    } else {
      reply.bulk(digits.getBytes(ISO_8859_1));
    }
  }

  private boolean verbatim(Reply reply, int table) {
    if (lua.field(table, "format") != Lua.STRING || lua.field(table, "string") != Lua.STRING) {
      return false;
    }
    byte[] text = lua.bytes(-1, 2);
    if (!reply.resp3()) {
      reply.bulk(text);
      return true;
    }
    line(reply, '=', Long.toString(text.length + FORMAT_BYTES + 1L));
    reply.raw(((lua.text(-2) + "   ").substring(0, FORMAT_BYTES) + ":").getBytes(ISO_8859_1));
    reply.raw(text);
    reply.raw(LINE_END);
    return true;
  }

  /** Writes the elements before the first nil as an array. */
  private void list(Reply reply, int table) {
    int count = 0;
    while (lua.element(table, count + 1) != Lua.NIL) {
      lua.top(table);
      count++;
    }
    lua.top(table);
    reply.array(count);
    for (int i = 1; i <= count; i++) {
      lua.element(table, i);
      value(reply, table + 1);
    }
  }

  private void pairs(Reply reply, int table, boolean withValues) {
    int count = 0;
    for (lua.pushNil(); lua.next(table); lua.pop()) {
      count++;
    }
    if (withValues) {
      reply.map(count);
    } else {
      reply.set(count);
    }
    for (lua.pushNil(); lua.next(table); lua.top(table + 1)) {
      lua.pushValue(table + 1);
      value(reply, table + 3);
      if (withValues) {
        value(reply, table + 2);
      }
    }
  }
}
