package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.ClusterTopology.Endpoint;
import dev.trimaran.cache.cluster.ClusterTopology.RedisShard;
import dev.trimaran.cache.cluster.ClusterTopology.SlotRange;
import dev.trimaran.cache.cluster.gossip.Gossip;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code CLUSTER} for Redis Cluster clients. {@link ClusterTopology} explains which
 * nodes the replies list, and in which role.
 */
public final class ClusterCommands {

  private static final CommandException DISABLED =
      new CommandException("ERR This instance has cluster support disabled");
  private static final CommandException USE_RING =
      new CommandException("ERR this cluster assigns slots automatically; see RING HELP");
  private static final CommandException INVALID_SLOT = new CommandException("ERR Invalid slot");
  private static final CommandException NOT_FORMED =
      new CommandException("CLUSTERDOWN The cluster has not formed yet");

  private final Supplier<@Nullable ClusterView> ring;

  private ClusterCommands(Supplier<@Nullable ClusterView> ring) {
    this.ring = ring;
  }

  /**
   * Adds {@code CLUSTER} and {@code RING}.
   *
   * @param ring returns null on a standalone node
   */
  public static void register(CommandTable table, Supplier<@Nullable ClusterView> ring) {
    table.add(new ClusterCommands(ring).container());
    table.add(new RingCommands(ring).container());
  }

  private CommandSpec container() {
    CommandSpec.Builder cluster =
        CommandSpec.named("cluster")
            .arity(-2)
            .group(Group.CLUSTER, "3.0.0")
            .docs("Describes the cluster. Available on the cluster port.", "");
    List.of(
            spec("slots", 2, "Returns the nodes that serve each slot.", "", ClusterCommands::slots),
            spec(
                "shards",
                2,
                "Returns the slots and replicas of each master.",
                "",
                ClusterCommands::shards),
            spec("nodes", 2, "Describes the nodes, one per line.", "", ClusterCommands::nodes),
            spec("info", 2, "Returns the state of the cluster.", "", ClusterCommands::info),
            spec("myid", 2, "Returns the id of this node.", "", ClusterCommands::myId),
            spec(
                "myshardid",
                2,
                "Returns the id of this node's shard.",
                "",
                ClusterCommands::myShardId),
            spec("keyslot", 3, "Returns the slot of a key.", "key", ClusterCommands::keySlot),
            spec(
                "countkeysinslot",
                3,
                "Counts the keys of a slot on this node.",
                "slot",
                ClusterCommands::countKeysInSlot),
            spec(
                "getkeysinslot",
                4,
                "Returns keys of a slot on this node.",
                "slot count",
                ClusterCommands::getKeysInSlot),
            spec(
                "replicas",
                3,
                "Describes the replicas of a master.",
                "node-id",
                ClusterCommands::replicas))
        .forEach(cluster::with);
    for (String name : List.of("reset", "meet", "addslots")) {
      cluster.with(
          spec(
              name,
              -2,
              "Not supported. Use RING to change the cluster.",
              "",
              ClusterCommands::unsupported));
    }
    return cluster.container();
  }

  private CommandSpec spec(
      String name,
      int arity,
      String summary,
      String syntax,
      BiConsumer<Call, ClusterView> handler) {
    return CommandSpec.named("cluster|" + name)
        .arity(arity)
        .flags(Flag.LOADING, Flag.STALE)
        .group(Group.CLUSTER, "3.0.0")
        .docs(summary, syntax)
        .build(call -> {
          ClusterView view = ring.get();
          if (view == null || call.session().port() != Session.Port.CLUSTER) {
            throw DISABLED;
          }
          handler.accept(call, view);
        });
  }

  private static void unsupported(Call call, ClusterView view) {
    throw USE_RING;
  }

  private static void myId(Call call, ClusterView view) {
    call.reply().bulk(Endpoint.idOf(view.facts()));
  }

  /** A shard has no identity apart from its master, so it has the master's id. */
  private static void myShardId(Call call, ClusterView view) {
    String self = Endpoint.idOf(view.facts());
    call.reply()
        .bulk(
            topology(view).redisShards().stream()
                .filter(shard -> shard.nodes().stream().anyMatch(node -> node.id().equals(self)))
                .map(shard -> shard.master().id())
                .findFirst()
                .orElse(self));
  }

  private static ClusterTopology topology(ClusterView view) {
    if (view.table().nodes().isEmpty()) {
      throw NOT_FORMED;
    }
    return ClusterTopology.of(
        view.table(), view.facts().name(), node -> view.health(node) == Gossip.Health.ALIVE);
  }

  private static void slots(Call call, ClusterView view) {
    ClusterTopology topology = topology(view);
    Reply reply = call.reply();
    reply.array(topology.ranges().size());
    for (SlotRange range : topology.ranges()) {
      List<Endpoint> nodes = topology.nodes(range);
      reply.array(2 + nodes.size());
      reply.integer(range.first());
      reply.integer(range.last());
      for (Endpoint node : nodes) {
        reply.array(4);
        reply.bulk(node.host());
        reply.integer(node.port());
        reply.bulk(node.id());
        reply.map(0);
      }
    }
  }

  private static void shards(Call call, ClusterView view) {
    List<RedisShard> shards = topology(view).redisShards();
    Reply reply = call.reply();
    reply.array(shards.size());
    for (RedisShard shard : shards) {
      reply.map(2);
      reply.bulk("slots");
      reply.array(2 * shard.ranges().size());
      for (SlotRange range : shard.ranges()) {
        reply.integer(range.first());
        reply.integer(range.last());
      }
      reply.bulk("nodes");
      reply.array(shard.nodes().size());
      for (Endpoint node : shard.nodes()) {
        shardNode(reply, node, node.equals(shard.master()) ? "master" : "replica");
      }
    }
  }

  private static void shardNode(Reply reply, Endpoint node, String role) {
    reply.map(7);
    List.of("id", node.id(), "port").forEach(reply::bulk);
    reply.integer(node.port());
    List.of("ip", node.host(), "endpoint", node.host(), "role", role).forEach(reply::bulk);
    reply.bulk("replication-offset");
    reply.integer(0);
    List.of("health", "online").forEach(reply::bulk);
  }

  private static void nodes(Call call, ClusterView view) {
    StringBuilder lines = new StringBuilder();
    for (RedisShard shard : topology(view).redisShards()) {
      shard.nodes().forEach(node -> lines.append(nodeLine(call, view, shard, node)).append('\n'));
    }
    call.reply().verbatim(lines.toString());
  }

  private static void replicas(Call call, ClusterView view) {
    String id = call.arguments().text(2);
    for (RedisShard shard : topology(view).redisShards()) {
      if (shard.master().id().equals(id)) {
        call.reply().array(shard.replicas().size());
        shard.replicas().forEach(node -> call.reply().bulk(nodeLine(call, view, shard, node)));
        return;
      }
      if (shard.replicas().stream().anyMatch(node -> node.id().equals(id))) {
        throw new CommandException("ERR The specified node is not a master");
      }
    }
    throw new CommandException("ERR Unknown node " + id.replaceAll("[\\r\\n]", " "));
  }

  /** Formats a node as in {@code CLUSTER NODES}. A replica shows the epoch of its master. */
  private static String nodeLine(Call call, ClusterView view, RedisShard shard, Endpoint node) {
    boolean isMaster = node.equals(shard.master());
    StringBuilder line =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%s %s:%d@%s %s%s 0 %d %d connected",
                node.id(),
                node.host(),
                node.port(),
                node.busPort(),
                node.id().equals(Endpoint.idOf(view.facts())) ? "myself," : "",
                isMaster ? "master -" : "slave " + shard.master().id(),
                call.now(),
                shard.master().configEpoch()));
    if (isMaster) {
      shard
          .ranges()
          .forEach(
              range -> line.append(' ').append(range.first()).append('-').append(range.last()));
    }
    return line.toString();
  }

  /**
   * Reports {@code cluster_state:fail} only if no slot at all is available, because clients reject
   * every request in that state.
   */
  private static void info(Call call, ClusterView view) {
    int failed = view.unavailable().size() * view.table().shape().slots().width();
    List<RedisShard> shards =
        view.table().nodes().isEmpty() ? List.of() : topology(view).redisShards();
    int knownNodes = shards.stream().mapToInt(shard -> shard.nodes().size()).sum();
    long mastersWithSlots = shards.stream().filter(shard -> !shard.ranges().isEmpty()).count();
    call.reply()
        .verbatim(
            String.format(
                Locale.ROOT,
                "cluster_state:%s\r\ncluster_slots_assigned:%d\r\ncluster_slots_ok:%d\r\n"
                    + "cluster_slots_pfail:0\r\n"
                    + "cluster_slots_fail:%d\r\ncluster_known_nodes:%d\r\ncluster_size:%d\r\n"
                    + "cluster_current_epoch:%d\r\ncluster_my_epoch:%d\r\n",
                failed == Slots.COUNT ? "fail" : "ok",
                Slots.COUNT,
                Slots.COUNT - failed,
                failed,
                knownNodes,
                mastersWithSlots,
                view.table().lastRun(),
                view.self().run()));
  }

  private static void keySlot(Call call, ClusterView view) {
    Arguments arguments = call.arguments();
    call.reply().integer(Slots.of(arguments.array(), arguments.offset(2), arguments.length(2)));
  }

  private static void countKeysInSlot(Call call, ClusterView view) {
    long[] count = {0};
    visitSlot(call, view, _ -> count[0]++);
    call.reply().integer(count[0]);
  }

  private static void getKeysInSlot(Call call, ClusterView view) {
    long limit = call.integer(3);
    if (limit < 0) {
      throw new CommandException("ERR Invalid slot or number of keys");
    }
    int mark = call.reply().length();
    int[] count = {0};
    visitSlot(
        call,
        view,
        key -> {
          if (count[0] < limit) {
            count[0]++;
            call.reply().bulk(key.array(), key.offset(), key.length());
          }
        });
    call.reply().arrayFrom(mark, count[0]);
  }

  /** Visits the keys of the slot in argument 2, if this node is its primary. */
  private static void visitSlot(Call call, ClusterView view, Consumer<View> visitor) {
    long slot = call.integer(2);
    if (slot < 0 || slot >= Slots.COUNT) {
      throw INVALID_SLOT;
    }
    Keyspace keys = call.keys();
    View key = new View();
    long first =
        view.store().shards().slots().isSharded()
            ? ShardStore.firstCursor(view.store().shards().slots().shard((int) slot))
            : 0;
    keys.scan(
        first,
        Integer.MAX_VALUE,
        place -> {
          key.of(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place));
          if (Slots.of(key.array(), key.offset(), key.length()) == slot) {
            visitor.accept(key);
          }
        });
  }
}
