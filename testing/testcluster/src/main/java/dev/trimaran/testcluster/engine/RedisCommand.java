package dev.trimaran.testcluster.engine;

import dev.trimaran.testcluster.spi.Interceptor;
import dev.trimaran.testcluster.spi.Printable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A command that a client has sent.
 *
 * @param name the command's name in uppercase, or nothing for an empty line
 * @param script the script that the command runs or loads, if its source is known
 */
record RedisCommand(Resp message, String name, Optional<LuaScript> script) {

  private static final Set<String> HANDSHAKE =
      Set.of("AUTH", "CLIENT", "HELLO", "READONLY", "SELECT");
  private static final Set<String> OTHER_ROUTINE =
      Set.of(
          "ASKING CLUSTER COMMAND CONFIG DISCARD INFO PING QUIT READWRITE RESET ROLE UNWATCH"
              .split(" "));

  private static final Set<String> BLOCKING =
      Set.of("BLPOP BRPOP BLMPOP BLMOVE BRPOPLPUSH BZPOPMIN BZPOPMAX BZMPOP".split(" "));
  private static final Set<String> TAKING =
      Set.of(
          "LPOP RPOP LMPOP LMOVE RPOPLPUSH ZPOPMIN ZPOPMAX ZMPOP SPOP GETDEL XREADGROUP"
              .split(" "));

  /** Parses a command, and registers the script that it contains. */
  static RedisCommand of(Resp message) {
    List<String> words = message.words();
    String name = words.isEmpty() ? "" : words.getFirst().toUpperCase(Locale.ROOT);
    Optional<LuaScript> script =
        switch (words.size() < 3 ? "" : name) {
          case "EVAL", "EVAL_RO" -> Optional.of(LuaScript.register(message.values().get(1)));
          case "EVALSHA", "EVALSHA_RO" -> LuaScript.find(words.get(1));
          case "SCRIPT" ->
              words.get(1).equalsIgnoreCase("LOAD")
                  ? Optional.of(LuaScript.register(message.values().get(2)))
                  : Optional.empty();
          default -> Optional.empty();
        };
    return new RedisCommand(message, name, script);
  }

  boolean isHandshake() {
    return HANDSHAKE.contains(name);
  }

  boolean isRoutine() {
    return isHandshake() || OTHER_ROUTINE.contains(name);
  }

  boolean waitsForData() {
    return BLOCKING.contains(name)
        || (name.startsWith("XREAD")
            && message.words().stream().anyMatch("BLOCK"::equalsIgnoreCase));
  }

  /** Returns whether a worker could poll a queue with this command. */
  boolean takesData() {
    return TAKING.contains(name);
  }

  /**
   * If this command logs the observer in, returns a command with the same reply that needs no such
   * user.
   */
  Optional<List<String>> withoutObserverLogin() {
    List<String> words = new ArrayList<>(message.words());
    int auth = name.equals("AUTH") ? 0 : 2;
    if (!isHandshake()
        || words.size() < auth + 3
        || !words.get(auth).equalsIgnoreCase("AUTH")
        || !words.get(auth + 1).equals(Interceptor.OBSERVER)) {
      return Optional.empty();
    }
    words.subList(auth, auth + 3).clear();
    return Optional.of(auth == 0 ? List.of("CLIENT", "SETNAME", Interceptor.OBSERVER) : words);
  }

  boolean endsTransaction() {
    return name.equals("EXEC") || name.equals("DISCARD") || name.equals("RESET");
  }

  boolean runsWritableScript() {
    return name.equals("EVAL") || name.equals("EVALSHA") || name.equals("FCALL");
  }

  /** Returns the abbreviated arguments, of which the binary ones are escaped. */
  List<String> arguments() {
    return message.values().stream()
        .skip(1)
        .map(RedisCommand::abbreviate)
        .map(Printable::decode)
        .toList();
  }

  /** Does not split a UTF-8 character, which would make text look like binary data. */
  private static ByteBuffer abbreviate(byte[] value) {
    int length = Math.min(value.length, Resp.MAX_WORD_BYTES);
    for (int i = 0; i < 3 && length < value.length && (value[length] & 0xc0) == 0x80; i++) {
      length--;
    }
    return ByteBuffer.wrap(value, 0, length);
  }

  /** Returns the text for reports, in which a script's keys precede its first line. */
  String text() {
    if (isRoutine()) {
      return name; // The arguments can include passwords.
    }
    List<String> words = new ArrayList<>(arguments());
    // A client sends a script's hash first, and its source only after NOSCRIPT.
    Optional<LuaScript> known = script.or(() -> of(message).script);
    if (known.isPresent()) {
      String line = '"' + known.get().firstLine() + '"';
      if (name.equals("SCRIPT")) {
        words.set(1, line);
      } else if (words.get(1).matches("\\d{1,9}")) {
        int keyCount = Integer.parseInt(words.get(1));
        words.subList(0, 2).clear();
        words.add(Math.min(keyCount, words.size()), line);
      }
    }
    words.addFirst(name);
    return Printable.escape(String.join(" ", words));
  }
}
