package dev.trimaran.cache.node.lua;

import dev.trimaran.base.Checks;
import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.text.Doubles;
import dev.trimaran.cache.core.protocol.text.Numbers;

/** Converts a command's reply to a Lua value, following the rules of Redis's scripting API. */
final class ReplyPusher {

  private static final int FORMAT_BYTES = 3;
  private static final byte[] NONE = new byte[0];

  private final Lua lua;
  private byte[] array = NONE;
  private int at;

  ReplyPusher(Lua lua) {
    this.lua = lua;
  }

  void push(Reply reply) {
    array = reply.array();
    at = 0;
    try {
      value();
    } finally {
      array = NONE;
    }
  }

  private void value() {
    int kind = array[at];
    int from = at + 1;
    int end = from;
    while (array[end] != '\r') {
      end++;
    }
    int length = end - from;
    at = end + 2;
    switch (kind) {
      case ':' -> lua.push((double) Numbers.parse(array, from, length));
      case '$' -> bulk((int) Numbers.parse(array, from, length));
      case '*' -> list((int) Numbers.parse(array, from, length));
      case '+' -> text("ok", from, length);
      case '-' -> text("err", from, length);
      case '(' -> text("big_number", from, length);
      case '_' -> lua.pushNil();
      case '#' -> lua.push(array[from] == 't');
      case ',' -> {
        lua.newTable(0, 1);
        lua.push(Doubles.parse(array, from, length));
        lua.setField("double");
      }
      case '%', '~' -> pairs(kind == '%', (int) Numbers.parse(array, from, length));
      case '=' -> verbatim((int) Numbers.parse(array, from, length));
      default -> throw new InvariantViolation("unknown reply type " + kind);
    }
  }

  private void bulk(int length) {
    if (length < 0) {
      lua.push(false);
    } else {
      lua.push(array, at, length);
      at += length + 2;
    }
  }

  private void text(String field, int from, int length) {
    lua.newTable(0, 1);
    lua.pushName(field);
    lua.push(array, from, length);
    lua.set(-3);
  }

  private void list(int elements) {
    if (elements < 0) {
      lua.push(false);
      return;
    }
    reserve();
    lua.newTable(elements, 0);
    for (int i = 1; i <= elements; i++) {
      value();
      lua.setElement(-2, i);
    }
  }

  private void pairs(boolean isMap, int count) {
    reserve();
    lua.newTable(0, 1);
    lua.newTable(0, count);
    for (int i = 0; i < count; i++) {
      value();
      if (isMap) {
        value();
      } else {
        lua.push(true);
      }
      Checks.that(lua.type(-2) != Lua.NIL, "a map key in a reply must not be null");
      lua.set(-3);
    }
    lua.setField(isMap ? "map" : "set");
  }

  private void verbatim(int length) {
    reserve();
    lua.newTable(0, 1);
    text("format", at, FORMAT_BYTES);
    lua.push(array, at + FORMAT_BYTES + 1, length - FORMAT_BYTES - 1);
    lua.setField("string");
    lua.setField("verbatim_string");
    at += length + 2;
  }

  private void reserve() {
    if (!lua.reserve(8)) {
      throw LuaError.of("stack overflow");
    }
  }
}
