package dev.trimaran.cache.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingNode;
import dev.trimaran.cache.core.commands.digest.Sha1;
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
import dev.trimaran.cache.core.store.VNodeStore;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * {@code CLUSTER}, as clients of Redis Cluster need it. Every node is a master of its virtual
 * nodes, and copies are not shown: clients that know of replicas read from them, or count wrongly.
 */
public final class ClusterCommands {

  private static final CommandException DISABLED =
      new CommandException("ERR This instance has cluster support disabled");
  private static final CommandException BY_RING =
      new CommandException("ERR this cluster assigns slots automatically; see RING HELP");
  private static final CommandException INVALID_SLOT = new CommandException("ERR Invalid slot");
  private static final CommandException NOT_FORMED =
      new CommandException("CLUSTERDOWN The cluster has not formed yet");

  /** Slots with one primary, in a row. */
  private record SlotRange(int first, int last, RingNode node) {}

  private final Supplier<@Nullable RingView> ring;

  private ClusterCommands(Supplier<@Nullable RingView> ring) {
    this.ring = ring;
  }

  /**
   * Adds {@code CLUSTER} and {@code RING}.
   *
   * @param ring returns null on a node alone
   */
  public static void register(CommandTable table, Supplier<@Nullable RingView> ring) {
    ClusterCommands all = new ClusterCommands(ring);
    CommandSpec.Builder cluster =
        CommandSpec.named("cluster")
            .arity(-2)
            .group(Group.CLUSTER, "3.0.0")
            .docs("Describes the cluster. Available on the cluster port.", "");
    cluster.with(
        all.spec("slots", 2, "Returns the node of each slot.", "", ClusterCommands::slots));
    cluster.with(
        all.spec("shards", 2, "Returns the slots of each node.", "", ClusterCommands::shards));
    cluster.with(
        all.spec("nodes", 2, "Describes the nodes, one per line.", "", ClusterCommands::nodes));
    cluster.with(
        all.spec("info", 2, "Returns the state of the cluster.", "", ClusterCommands::info));
    cluster.with(
        all.spec(
            "myid",
            2,
            "Returns the id of this node.",
            "",
            (call, view) -> call.reply().bulk(id(view.facts()))));
    cluster.with(
        all.spec("keyslot", 3, "Returns the slot of a key.", "key", ClusterCommands::keySlot));
    cluster.with(
        all.spec(
            "countkeysinslot",
            3,
            "Counts the keys of a slot on this node.",
            "slot",
            ClusterCommands::count));
    cluster.with(
        all.spec(
            "getkeysinslot",
            4,
            "Returns keys of a slot on this node.",
            "slot count",
            ClusterCommands::keys));
    cluster.with(
        all.spec(
            "replicas",
            3,
            "Returns an empty list, because replicas are not exposed to clients.",
            "node-id",
            (call, _) -> call.reply().array(0)));
    for (String name : List.of("reset", "meet", "addslots")) {
      cluster.with(
          all.spec(
              name,
              -2,
              "Not supported. Use RING to change the cluster.",
              "",
              (_, _) -> {
                throw BY_RING;
              }));
    }
    table.add(cluster.container());
    table.add(new RingCommands(ring).container());
  }

  private CommandSpec spec(
      String name, int arity, String summary, String syntax, BiConsumer<Call, RingView> handler) {
    return CommandSpec.named("cluster|" + name)
        .arity(arity)
        .flags(Flag.LOADING, Flag.STALE)
        .group(Group.CLUSTER, "3.0.0")
        .docs(summary, syntax)
        .build(call -> {
          RingView view = ring.get();
          if (view == null || call.session().port() != Session.Port.CLUSTER) {
            throw DISABLED;
          }
          handler.accept(call, view);
        });
  }

  /** Forty digits that stay when the node starts again. */
  private static String id(NodeFacts node) {
    byte[] name = node.name().getBytes(UTF_8);
    return new Sha1().hex(name, 0, name.length);
  }

  /**
   * All slots: one whose primary has gone keeps a node until the next is named, so there is no gap.
   */
  private static List<SlotRange> ranges(RingView view) {
    OwnershipTable table = view.table();
    if (table.nodes().isEmpty()) {
      throw NOT_FORMED;
    }
    Slots slots = table.shape().slots();
    List<SlotRange> ranges = new ArrayList<>();
    for (int vnode = 0; vnode < slots.vnodes(); vnode++) {
      RingNode node =
          table
              .nodes()
              .getOrDefault(
                  table.row(vnode).primary().node(), table.nodes().firstEntry().getValue());
      boolean continues = !ranges.isEmpty() && ranges.getLast().node().equals(node);
      int first = continues ? ranges.removeLast().first() : slots.firstSlot(vnode);
      ranges.add(new SlotRange(first, slots.lastSlot(vnode), node));
    }
    return ranges;
  }

  private static String host(NodeFacts node) {
    return node.cluster().substring(0, node.cluster().lastIndexOf(':')).replaceAll("[\\[\\]]", "");
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  private static void slots(Call call, RingView view) {
    List<SlotRange> ranges = ranges(view);
    Reply reply = call.reply();
    reply.array(ranges.size());
    for (SlotRange range : ranges) {
      NodeFacts node = range.node().facts();
      reply.array(3);
      reply.integer(range.first());
      reply.integer(range.last());
      reply.array(4);
      reply.bulk(host(node));
      reply.integer(port(node.cluster()));
      reply.bulk(id(node));
      reply.map(0);
    }
  }

  private static Map<RingNode, List<SlotRange>> byNode(RingView view) {
    return ranges(view).stream()
        .collect(Collectors.groupingBy(SlotRange::node, LinkedHashMap::new, Collectors.toList()));
  }

  private static void shards(Call call, RingView view) {
    Map<RingNode, List<SlotRange>> byNode = byNode(view);
    Reply reply = call.reply();
    reply.array(byNode.size());
    byNode.forEach((node, ranges) -> {
      reply.map(2);
      reply.bulk("slots");
      reply.array(2 * ranges.size());
      for (SlotRange range : ranges) {
        reply.integer(range.first());
        reply.integer(range.last());
      }
      reply.bulk("nodes");
      reply.array(1);
      reply.map(7);
      List.of("id", id(node.facts()), "port").forEach(reply::bulk);
      reply.integer(port(node.facts().cluster()));
      List.of(
              "ip",
              host(node.facts()),
              "endpoint",
              host(node.facts()),
              "role",
              "master",
              "replication-offset")
          .forEach(reply::bulk);
      reply.integer(0);
      List.of("health", "online").forEach(reply::bulk);
    });
  }

  /** A node without slots is listed only by itself, and none has the flag {@code fail}. */
  private static void nodes(Call call, RingView view) {
    Map<RingNode, List<SlotRange>> byNode = byNode(view);
    RingNode self = view.table().nodes().get(view.facts().name());
    if (self != null) {
      byNode.putIfAbsent(self, List.of());
    }
    StringBuilder lines = new StringBuilder();
    byNode.forEach((node, ranges) -> {
      NodeFacts facts = node.facts();
      lines.append(
          String.format(
              Locale.ROOT,
              "%s %s:%d@%d %smaster - 0 %d %d connected",
              id(facts),
              host(facts),
              port(facts.cluster()),
              port(facts.bus()),
              node.equals(self) ? "myself," : "",
              call.now(),
              node.run()));
      ranges.forEach(
          range -> lines.append(' ').append(range.first()).append('-').append(range.last()));
      lines.append('\n');
    });
    call.reply().verbatim(lines.toString());
  }

  /** The state fails only where no slot has a primary: clients refuse all requests then. */
  private static void info(Call call, RingView view) {
    int failed = view.unavailable().size() * view.table().shape().slots().width();
    int size = view.table().nodes().isEmpty() ? 0 : byNode(view).size();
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
                view.table().nodes().size(),
                size,
                view.table().lastRun(),
                view.self().run()));
  }

  private static void keySlot(Call call, RingView view) {
    Arguments all = call.arguments();
    call.reply().integer(Slots.of(all.array(), all.offset(2), all.length(2)));
  }

  private static void count(Call call, RingView view) {
    long[] count = {0};
    visit(call, view, _ -> count[0]++);
    call.reply().integer(count[0]);
  }

  private static void keys(Call call, RingView view) {
    long most = call.integer(3);
    if (most < 0) {
      throw new CommandException("ERR Invalid slot or number of keys");
    }
    List<byte[]> found = new ArrayList<>();
    visit(
        call,
        view,
        key -> {
          if (found.size() < most) {
            found.add(key.copy());
          }
        });
    call.reply().array(found.size());
    found.forEach(call.reply()::bulk);
  }

  /** Visits the keys of the slot in argument 2, if this node is its primary. */
  private static void visit(Call call, RingView view, Consumer<View> visitor) {
    long slot = call.integer(2);
    if (slot < 0 || slot >= Slots.COUNT) {
      throw INVALID_SLOT;
    }
    Keyspace keys = call.keys();
    View key = new View();
    long first =
        view.store().vnodes().slots().isSpread()
            ? VNodeStore.firstCursor(view.store().vnodes().slots().vnode((int) slot))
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
