package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.settings.ParameterType;
import dev.trimaran.cache.core.commands.settings.Settings;
import java.util.List;

/**
 * Redis parameters that tools and clients set but that have no effect in Trimaran. Ignoring these
 * parameters cannot change a reply or cause data loss. Their values are still validated and stored,
 * so that {@code CONFIG GET} can return them.
 */
final class NoEffectParameters {

  private static final List<String> FLAGS =
      List.of(
          "activerehashing yes",
          "dynamic-hz yes",
          "no-appendfsync-on-rewrite no",
          "aof-rewrite-incremental-fsync yes",
          "rdb-save-incremental-fsync yes",
          "lazyfree-lazy-eviction no",
          "lazyfree-lazy-expire no",
          "lazyfree-lazy-server-del no",
          "lazyfree-lazy-user-del no");

  private NoEffectParameters() {}

  static void register(Settings settings) {
    for (String flag : FLAGS) {
      String[] words = flag.split(" ", 2);
      settings.add(words[0], ParameterType.flag(), words[1], _ -> {});
    }
    ParameterType natural = ParameterType.integer(0, Integer.MAX_VALUE);
    settings.add("lfu-log-factor", natural, "10", _ -> {});
    settings.add("lfu-decay-time", natural, "1", _ -> {});
    settings.add("active-expire-effort", ParameterType.integer(1, 10), "1", _ -> {});
    settings.add(
        "loglevel",
        ParameterType.oneOf("debug", "verbose", "notice", "warning"),
        "notice",
        _ -> {});
  }
}
