package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.lease.Leases;
import dev.trimaran.cache.core.commands.script.Interpreter;
import dev.trimaran.cache.core.commands.settings.ParameterType;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.commands.topkeys.HotKeys;
import dev.trimaran.cache.core.commands.tracking.Tracking;
import dev.trimaran.cache.core.notification.EventClasses;
import dev.trimaran.cache.core.notification.KeyspaceEvents;

/**
 * Registers the configuration parameters for users, leases, hot keys, scripts and keyspace events.
 */
final class EngineParameters {

  private static final int MAX_LEASES = 10_000_000;
  private static final int MAX_SAMPLE_INTERVAL = 1_000_000;
  private static final long MIN_SCRIPT_BYTES = 1L << 20;
  private static final long DEFAULT_SCRIPT_BYTES = 512L << 20;

  private EngineParameters() {}

  static void register(Settings settings, KeyspaceEvents events, Users users) {
    settings.addLive(
        "notify-keyspace-events",
        ParameterType.custom(EngineParameters::validateEventClasses),
        () -> events.classes().text(),
        text -> events.classes(EventClasses.parse(text).orElse(EventClasses.NONE)));
    settings.add("requirepass", ParameterType.text(), "", users::requirePassword);
    settings.watch("acllog-max-len", text -> users.setMaxLogLength(Integer.parseInt(text)));
  }

  static void register(Settings settings, Leases leases, Tracking tracking, HotKeys hotKeys) {
    settings.watch("tracking-table-max-keys", text -> tracking.limit(Long.parseLong(text)));
    settings.addLive(
        "lease-max-keys",
        ParameterType.integer(0, MAX_LEASES),
        () -> Integer.toString(leases.limit()),
        text -> leases.limit(Integer.parseInt(text)));
    settings.addLive(
        "hotkeys-sample",
        ParameterType.integer(0, MAX_SAMPLE_INTERVAL),
        () -> Integer.toString(hotKeys.sample()),
        text -> hotKeys.sample(Integer.parseInt(text)));
  }

  static void register(Settings settings, ScriptRun scripts, Interpreter interpreter) {
    settings.add("busy-reply-threshold", ParameterType.integer(0, Long.MAX_VALUE), "5000", _ -> {});
    settings.alias("lua-time-limit", "busy-reply-threshold");
    settings.watch(
        "busy-reply-threshold", text -> scripts.setBusyThresholdMs(Long.parseLong(text)));
    settings.add(
        "script-max-memory",
        ParameterType.memory(MIN_SCRIPT_BYTES),
        Long.toString(DEFAULT_SCRIPT_BYTES),
        _ -> {});
    settings.watch("script-max-memory", text -> interpreter.maxBytes(Long.parseLong(text)));
  }

  private static String validateEventClasses(String text) {
    if (EventClasses.parse(text).isEmpty()) {
      throw new IllegalArgumentException("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
    }
    return text; // CONFIG GET returns the classes in normalized form.
  }
}
