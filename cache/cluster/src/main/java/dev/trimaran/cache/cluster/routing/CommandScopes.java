package dev.trimaran.cache.cluster.routing;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The scope of every command and subcommand on each port, and the route that implements it.
 *
 * <p>The plain port behaves like one Redis server, so its default is cluster scope, and each
 * exception states its reason. The cluster port behaves like a node of Redis Cluster, whose clients
 * send a command to every node themselves. A command with key arguments has key scope unless it is
 * listed. Every other command must be listed, which a test checks.
 */
public final class CommandScopes {

  /** The part of the cluster that a command reads or changes. */
  public enum Scope {
    KEY,
    NODE,
    CLUSTER
  }

  /**
   * A row of the table.
   *
   * @param reason why the command has node scope on the plain port; empty if it does not
   */
  record Row(Route route, Scope plainPort, Scope clusterPort, String reason) {

    Row {
      Checks.that(
          (plainPort == Scope.NODE) != reason.isEmpty(),
          "node scope on the plain port must have a reason");
    }
  }

  private static final Row KEYS = new Row(Route.KEYS, Scope.KEY, Scope.KEY, "");
  private static final Row CONSTANT = nodeRow(Route.LOCAL, "every node gives the same reply");
  private static final Map<String, Row> ROWS = new HashMap<>();

  static {
    addKeyScope();
    addClusterScope();
    addNodeScope();
  }

  private CommandScopes() {}

  private static void addKeyScope() {
    key(Route.SPLIT, "mget mset del unlink exists touch");
    key(Route.POP, "blpop brpop bzpopmin bzpopmax");
    key(Route.WATCH, "watch");
    key(Route.EXEC, "exec");
    key(Route.WAIT, "wait waitaof");
  }

  private static void addClusterScope() {
    clusterOnPlainPort(Route.DATABASE, "dbsize keys scan randomkey flushall flushdb");
    // Every node knows the subscriber counts of the others, and receives their MONITOR lines.
    clusterOnPlainPort(
        Route.LOCAL,
        "pubsub|channels pubsub|numpat pubsub|numsub pubsub|shardchannels pubsub|shardnumsub"
            + " monitor");
    clusterOnPlainPort(
        Route.EVERY_NODE,
        "client|list client|kill client|unblock client|pause client|unpause"
            + " slowlog|get slowlog|len slowlog|reset acl|log script|exists");
    clusterOnPlainPort(Route.RUNNING_SCRIPT, "script|kill function|kill function|stats");
    clusterOnPlainPort(
        Route.BROADCAST,
        "config|set config|rewrite config|resetstat acl|save script|load script|flush");
    cluster(
        Route.DEFINITION,
        "acl|setuser acl|deluser acl|load"
            + " function|load function|delete function|flush function|restore");
    // Every node has all users and functions, and the ownership table.
    cluster(
        Route.LOCAL,
        "acl|dryrun acl|getuser acl|list acl|users function|dump function|list"
            + " cluster|addslots cluster|info cluster|meet cluster|nodes cluster|replicas"
            + " cluster|reset cluster|shards cluster|slots"
            + " ring|add ring|lookup ring|plan ring|remove ring|replication-factor"
            + " ring|shard");
    // Messages reach the subscribers of all nodes.
    cluster(Route.LOCAL, "publish subscribe psubscribe unsubscribe punsubscribe sunsubscribe");
    add(new Row(Route.SHARD, Scope.CLUSTER, Scope.KEY, ""), "spublish ssubscribe");
    cluster(Route.REFUSED, "swapdb");
  }

  private static void addNodeScope() {
    add(CONSTANT, "acl|cat acl|genpass cluster|keyslot lolwut module|list");
    add(CONSTANT, "command command|count command|docs command|getkeys command|getkeysandflags");
    add(CONSTANT, "command|info command|list");
    node(
        "it concerns only the connection",
        "auth echo hello ping quit reset select asking readonly readwrite multi discard unwatch"
            + " acl|whoami script|debug replconf client|caching client|consistency client|getname"
            + " client|getredir client|id client|info client|no-evict client|no-touch client|reply"
            + " client|setinfo client|setname client|tracking client|trackinginfo");
    add(
        nodeRow(
            Route.INFO,
            "monitoring tools read each node; only the keyspace and blocked_clients are totals"),
        "info");
    node(
        "it describes one process, as INFO does",
        "config|get role time ring|show latency|doctor latency|graph"
            + " latency|histogram latency|history latency|latest latency|reset memory|doctor"
            + " memory|malloc-stats memory|purge memory|stats"
            + " cluster|myid cluster|myshardid cluster|countkeysinslot cluster|getkeysinslot");
    node(
        "each node has its own files, and is backed up separately",
        "save bgsave bgrewriteaof lastsave");
    node(
        "operators stop, debug and replace one node at a time", "shutdown debug replicaof slaveof");
    add(
        nodeRow(Route.NODE_DATA, "it reads one primary; an unsharded cluster has only one"),
        "bigkeys hotkeys sync");
  }

  private static void key(Route route, String names) {
    add(new Row(route, Scope.KEY, Scope.KEY, ""), names);
  }

  private static void cluster(Route route, String names) {
    add(new Row(route, Scope.CLUSTER, Scope.CLUSTER, ""), names);
  }

  private static void clusterOnPlainPort(Route route, String names) {
    add(new Row(route, Scope.CLUSTER, Scope.NODE, ""), names);
  }

  private static void node(String reason, String names) {
    add(nodeRow(Route.LOCAL, reason), names);
  }

  private static Row nodeRow(Route route, String reason) {
    return new Row(route, Scope.NODE, Scope.NODE, reason);
  }

  private static void add(Row row, String names) {
    for (String name : names.split(" ", -1)) {
      Checks.that(ROWS.put(name, row) == null, "a command must be listed once: " + name);
    }
  }

  private static @Nullable Row row(CommandSpec spec) {
    Row listed = ROWS.get(spec.name());
    if (listed != null) {
      return listed;
    }
    if (!spec.keys().isEmpty() && spec.keys().getFirst().use() != KeyUse.CHANNEL) {
      return KEYS;
    }
    return spec.name().endsWith("|help") ? CONSTANT : null;
  }

  static Route route(CommandSpec spec) {
    Row row = row(spec);
    return row == null ? Route.LOCAL : row.route();
  }

  /** Returns the scope of a command on a port, or null if the table lacks the command. */
  public static @Nullable Scope of(CommandSpec spec, Session.Port port) {
    Row row = row(spec);
    if (row == null) {
      return null;
    }
    return port == Session.Port.CLUSTER ? row.clusterPort() : row.plainPort();
  }

  /** Returns the names of the commands that are listed explicitly. */
  public static Set<String> listedNames() {
    return Set.copyOf(ROWS.keySet());
  }
}
