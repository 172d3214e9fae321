package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.model.Arguments;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What a cluster does with a command. */
enum Route {
  /** It runs on the node of its connection. */
  LOCAL,
  /** It runs at the primary of its keys, which lie in one slot. */
  KEYS,
  /** The plain port splits it by virtual node. */
  SPLIT,
  /** The plain port tries its keys in turn. */
  POP,
  /** It is about all keys. */
  DATABASE,
  /** It is about the keys of one node: in a whole cluster those of the primary. */
  NODE_DATA,
  /** It runs here, and after that on every other node. */
  BROADCAST,
  /** It runs on every node, and their replies are merged. */
  EVERY_NODE,
  /** It changes users or libraries, which the table keeps. */
  DEFINITION,
  /** Its channels have a slot. */
  SHARD,
  EXEC,
  WATCH,
  WAIT,
  INFO,
  REFUSED;

  private static final Map<String, Route> BY_NAME =
      byName(
          Map.ofEntries(
              Map.entry(SPLIT, "mget mset del unlink exists touch"),
              Map.entry(POP, "blpop brpop bzpopmin bzpopmax"),
              Map.entry(DATABASE, "dbsize keys scan randomkey flushall flushdb"),
              Map.entry(NODE_DATA, "bigkeys hotkeys sync"),
              Map.entry(BROADCAST, "config|set script|load script|flush"),
              Map.entry(EVERY_NODE, "script|exists client|kill client|unblock"),
              Map.entry(
                  DEFINITION,
                  "acl|setuser acl|deluser acl|load"
                      + " function|load function|delete function|flush function|restore"),
              Map.entry(SHARD, "spublish ssubscribe"),
              Map.entry(EXEC, "exec"),
              Map.entry(WATCH, "watch"),
              Map.entry(WAIT, "wait"),
              Map.entry(INFO, "info"),
              Map.entry(REFUSED, "swapdb")));

  private static Map<String, Route> byName(Map<Route, String> names) {
    Map<String, Route> all = new HashMap<>();
    names.forEach((route, some) -> List.of(some.split(" ")).forEach(name -> all.put(name, route)));
    return all;
  }

  static Route of(CommandSpec spec, Arguments request) {
    Route route = BY_NAME.get(spec.name());
    if (route != null) {
      return route;
    }
    if (spec.name().equals("debug")
        && List.of("reload", "loadaof").contains(request.text(1).toLowerCase(Locale.ROOT))) {
      return REFUSED;
    }
    return spec.keys().isEmpty() || spec.keys().getFirst().use() == KeyUse.CHANNEL ? LOCAL : KEYS;
  }

  /** Whether a command may change keys. */
  static boolean mayWrite(CommandSpec spec) {
    return spec.is(Flag.WRITE) || (spec.runsScript() && !spec.is(Flag.READONLY));
  }

  /** Whether a command means something only on the node of its connection. */
  static boolean needsConnection(CommandSpec spec) {
    return switch (spec.name()) {
      case "ping", "echo", "select", "unwatch", "publish", "spublish", "time" -> false;
      default ->
          spec.is(Flag.ADMIN) || spec.group() == Group.CONNECTION || spec.group() == Group.PUBSUB;
    };
  }
}
