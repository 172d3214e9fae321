package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.topkeys.BigKey;
import dev.trimaran.cache.core.commands.topkeys.HotKey;
import dev.trimaran.cache.core.protocol.text.Quoted;
import dev.trimaran.cache.core.store.keyspace.Databases;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Registers the {@code hotkeys} section of {@code INFO}, which lists the most frequently accessed
 * keys and the largest keys.
 */
final class HotKeyInfo {

  private static final int MAX_KEYS = 5;
  private static final int MAX_QUOTED_BYTES = 128;

  private HotKeyInfo() {}

  static void register(CommandObserver observer, Databases databases) {
    observer.counters.onReset(observer.hotKeys::clear);
    observer.counters.addInfoSection("hotkeys", () -> lines(observer, databases.now()));
  }

  private static Map<String, String> lines(CommandObserver observer, long nowMs) {
    Map<String, String> lines = new LinkedHashMap<>();
    lines.put("hotkeys_sample", Integer.toString(observer.hotKeys.sample()));
    int hot = 0;
    for (HotKey each : observer.hotKeys.hottest(MAX_KEYS, nowMs)) {
      lines.put(
          "hot_key_" + ++hot,
          String.format(
              Locale.ROOT,
              "db=%d,ops_per_second=%d,percent=%.2f,key=%s",
              each.database(),
              each.perSecond(),
              each.percent(),
              quote(each.key())));
    }
    int big = 0;
    for (BigKey each : observer.bigKeys.biggest(MAX_KEYS, false)) {
      lines.put(
          "big_key_" + ++big,
          String.format(
              Locale.ROOT,
              "db=%d,type=%s,bytes=%d,elements=%d,key=%s",
              each.database(),
              each.type().text(),
              each.bytes(),
              each.elements(),
              quote(each.key())));
    }
    return lines;
  }

  /** Quotes a key, truncating it if it is long. */
  private static String quote(byte[] key) {
    return Quoted.of(key.length <= MAX_QUOTED_BYTES ? key : Arrays.copyOf(key, MAX_QUOTED_BYTES));
  }
}
