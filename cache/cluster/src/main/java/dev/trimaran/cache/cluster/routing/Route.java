package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.Arguments;
import java.util.List;
import java.util.Locale;

/** How a cluster runs a command. {@link CommandScopes} assigns a route to each command. */
enum Route {
  /** Runs on the node of the connection. */
  LOCAL,
  /** Runs on the primary of the command's keys, which must be in one slot. */
  KEYS,
  /** Like {@link #KEYS}, but the plain port splits the command by shard. */
  SPLIT,
  /** Like {@link #KEYS}, but the plain port tries the keys of several slots in turn. */
  POP,
  /** Runs on the primaries of all shards. */
  DATABASE,
  /** Reads the keys of one node. In an unsharded cluster, that node is the primary. */
  NODE_DATA,
  /** Runs on the node of the connection, and then on every other node. */
  BROADCAST,
  /** Runs on every node, and the replies are merged. */
  EVERY_NODE,
  /** Runs on every node, including one that is busy with a script. */
  RUNNING_SCRIPT,
  /** Changes users or function libraries, which the ownership table stores. */
  DEFINITION,
  /** Names shard channels, which have slots. */
  SHARD,
  EXEC,
  WATCH,
  WAIT,
  INFO,
  /** Is not supported in a cluster. */
  REFUSED;

  static Route of(CommandSpec spec, Arguments request) {
    Route route = spec.route().get(Route.class);
    if (route == null) {
      route = CommandScopes.route(spec);
      spec.route().set(route);
    }
    if (route != KEYS
        && spec.name().equals("debug")
        && List.of("reload", "loadaof").contains(request.text(1).toLowerCase(Locale.ROOT))) {
      return REFUSED;
    }
    return route;
  }

  /** Returns whether a command may change keys. */
  static boolean mayWrite(CommandSpec spec) {
    return spec.is(Flag.WRITE) || (spec.runsScript() && !spec.is(Flag.READONLY));
  }

  /** Returns whether a command must run on the node of its connection. */
  static boolean needsConnection(CommandSpec spec) {
    return switch (spec.name()) {
      case "ping", "echo", "select", "unwatch", "publish", "spublish", "time" -> false;
      // Every node knows the subscriber counts of the whole cluster.
      case "pubsub|channels", "pubsub|numpat", "pubsub|numsub" -> false;
      case "pubsub|shardchannels", "pubsub|shardnumsub" -> false;
      default ->
          spec.is(Flag.ADMIN) || spec.group() == Group.CONNECTION || spec.group() == Group.PUBSUB;
    };
  }
}
