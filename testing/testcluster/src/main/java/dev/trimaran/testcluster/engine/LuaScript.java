package dev.trimaran.testcluster.engine;

import dev.trimaran.testcluster.spi.Printable;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * A summary of a script that a client has sent. Redis has no command that returns a script's
 * source.
 *
 * @param firstLine the first line that is not blank, abbreviated
 * @param commands the commands that the script calls by a literal name, in the order of the source
 */
record LuaScript(String firstLine, List<String> commands) {

  /** Beyond this number, the oldest scripts are shown by their hashes. */
  private static final int MAX_SCRIPTS = 10_000;

  private static final int MAX_LINE_LENGTH = 60;
  private static final Pattern CALL = Pattern.compile("\\.p?call\\s*\\(\\s*['\"](\\w+)['\"]");

  /** A hash identifies the same script in every cluster. */
  private static final SequencedMap<String, LuaScript> BY_HASH = new LinkedHashMap<>();

  static synchronized Optional<LuaScript> find(String hash) {
    return Optional.ofNullable(BY_HASH.get(hash.toLowerCase(Locale.ROOT)));
  }

  static synchronized LuaScript register(byte[] source) {
    try {
      String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(source));
      LuaScript script = BY_HASH.computeIfAbsent(hash, _ -> summarize(source));
      if (BY_HASH.size() > MAX_SCRIPTS) {
        BY_HASH.pollFirstEntry();
      }
      return script;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JVM does not provide SHA-1", e);
    }
  }

  private static LuaScript summarize(byte[] bytes) {
    String source = Printable.decode(ByteBuffer.wrap(bytes));
    String line = source.strip().lines().findFirst().orElse("").strip();
    return new LuaScript(
        line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "..." : line,
        CALL.matcher(source).results().map(call -> call.group(1)).distinct().toList());
  }
}
