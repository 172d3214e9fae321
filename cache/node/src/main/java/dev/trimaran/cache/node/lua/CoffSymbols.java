package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads the symbol table of a Windows DLL, as described in Microsoft's "PE Format". The Windows
 * build of the Lua library exports only its JNI functions, but its symbol table has the C API too.
 */
final class CoffSymbols {

  private static final int PE_OFFSET_FIELD = 0x3c;
  private static final int SIGNATURE_BYTES = 4;
  private static final int FILE_HEADER_BYTES = 20;
  private static final int SECTION_BYTES = 40;
  private static final int SYMBOL_BYTES = 18;
  private static final int SHORT_NAME_BYTES = 8;

  private CoffSymbols() {}

  /** Returns each symbol's distance from the address at which the library is loaded. */
  static Map<String, Long> offsets(byte[] library) {
    ByteBuffer file = ByteBuffer.wrap(library).order(ByteOrder.LITTLE_ENDIAN);
    int header = file.getInt(PE_OFFSET_FIELD) + SIGNATURE_BYTES;
    int sections = header + FILE_HEADER_BYTES + file.getChar(header + 16);
    int symbols = file.getInt(header + 8);
    int strings = symbols + SYMBOL_BYTES * file.getInt(header + 12);
    Map<String, Long> offsets = new HashMap<>();
    // The last byte of a symbol counts the auxiliary records that follow it.
    for (int at = symbols; at < strings; at += SYMBOL_BYTES * (1 + (library[at + 17] & 0xff))) {
      int section = file.getShort(at + 12); // Counted from 1; other symbols have no address.
      if (section > 0) {
        String name =
            file.getInt(at) == 0
                ? name(library, strings + file.getInt(at + 4), library.length)
                : name(library, at, at + SHORT_NAME_BYTES);
        long start = file.getInt(sections + SECTION_BYTES * (section - 1) + 12);
        offsets.put(name, start + file.getInt(at + 8));
      }
    }
    return offsets;
  }

  private static String name(byte[] library, int from, int limit) {
    int end = from;
    while (end < limit && library[end] != 0) {
      end++;
    }
    return new String(library, from, end - from, ISO_8859_1);
  }
}
