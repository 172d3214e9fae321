package dev.trimaran.testcluster.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the bytes of keys and values that are not visible UTF-8 text as {@code \xNN}. */
public final class Printable {

  private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]+");

  private Printable() {}

  /** Escapes invisible characters. Text that is already escaped does not change. */
  public static String escape(String text) {
    return INVISIBLE
        .matcher(text)
        .replaceAll(
            found -> Matcher.quoteReplacement(ESCAPES.formatHex(found.group().getBytes(UTF_8))));
  }

  /** Returns valid UTF-8 unchanged, and any other bytes in their escaped form. */
  public static String decode(ByteBuffer bytes) {
    var decoder = UTF_8.newDecoder();
    CharBuffer text = CharBuffer.allocate(bytes.remaining() * "\\xNN".length());
    boolean isBinary = false;
    while (decoder.decode(bytes, text, true).isError()) {
      isBinary = true;
      text.put(ESCAPES.formatHex(new byte[] {bytes.get()}));
    }
    String decoded = text.flip().toString();
    return isBinary ? escape(decoded) : decoded;
  }
}
