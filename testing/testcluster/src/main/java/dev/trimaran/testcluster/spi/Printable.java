package dev.trimaran.testcluster.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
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

  /** Returns valid UTF-8 unchanged. In other data, every byte but visible ASCII is escaped. */
  public static String decode(ByteBuffer bytes) {
    try {
      return UTF_8.newDecoder().decode(bytes.duplicate()).toString();
    } catch (CharacterCodingException e) {
      var text = new StringBuilder();
      while (bytes.hasRemaining()) {
        byte next = bytes.get();
        text.append(
            next >= ' ' && next <= '~'
                ? Character.toString(next)
                : ESCAPES.formatHex(new byte[] {next}));
      }
      return text.toString();
    }
  }
}
