package dev.trimaran.cache.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.gossip.Gossip;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.ring.HashRing;
import dev.trimaran.cache.cluster.routing.NodeQueries;
import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.FailoverRecords;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeCount;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Implements the {@code RING} command, which shows and changes the cluster. */
final class RingCommands {

  private static final Word LOST = Word.of("LOST");
  private static final Word PLAN = Word.of("PLAN");
  private static final Word FORCE = Word.of("FORCE");
  private static final CommandException STANDALONE =
      new CommandException(
          "ERR this cache is not part of a cluster; start a cluster with `trimaran up`");
  private static final CommandException NOT_JOINED =
      new CommandException("CLUSTERDOWN This node has not joined its cluster yet");

  private final Supplier<@Nullable ClusterView> ring;

  RingCommands(Supplier<@Nullable ClusterView> ring) {
    this.ring = ring;
  }

  CommandSpec container() {
    return CommandSpec.named("ring")
        .arity(-2)
        .group(Group.CLUSTER, "7.0.0")
        .docs("Shows and changes the ring of a cluster.", "")
        .with(
            spec("show", 2)
                .docs("Describes nodes and shards.", "")
                .build(call -> show(call.reply(), view())))
        .with(
            spec("lookup", 3)
                .docs("Returns the nodes that store a key.", "key")
                .build(call -> lookUp(call, view())))
        .with(
            spec("plan", -2)
                .docs(
                    "Shows the data that would move after a change of the ring.",
                    "[ADD node [ZONE zone] [WEIGHT weight]] [REMOVE node]"
                        + " [REPLICATION-FACTOR factor]")
                .build(call -> plan(call, view())))
        .with(
            spec("add", 3)
                .flags(Flag.ADMIN)
                .docs("Assigns data to a previously removed node again.", "node")
                .build(call -> add(call, view())))
        .with(
            spec("remove", -3)
                .flags(Flag.ADMIN)
                .docs(
                    "Moves all data off a node. LOST abandons data that only that node has.",
                    "node [LOST]")
                .build(call -> remove(call, view())))
        .with(
            spec("replication-factor", 3)
                .flags(Flag.ADMIN)
                .docs("Changes the number of nodes that store each key.", "factor")
                .build(call -> setFactor(call, view())))
        .with(
            spec("shard", -2)
                .flags(Flag.ADMIN)
                .docs(
                    "Converts an unsharded cluster into a sharded one. PLAN only shows the effects.",
                    "[PLAN|FORCE]")
                .build(call -> shard(call, view())))
        .container();
  }

  private static CommandSpec.Builder spec(String name, int arity) {
    return CommandSpec.named("ring|" + name)
        .arity(arity)
        .flags(Flag.NOSCRIPT, Flag.NO_MULTI)
        .group(Group.CLUSTER, "7.0.0");
  }

  private ClusterView view() {
    ClusterView view = ring.get();
    if (view == null || view.self().run() == 0) {
      throw view == null ? STANDALONE : NOT_JOINED;
    }
    return view;
  }

  /** Writes a number, a string, a list, or the result of {@link #map} as a reply. */
  private static void write(Reply reply, Object value) {
    switch (value) {
      case Number number -> reply.integer(number.longValue());
      case Object[] fields -> {
        reply.map(fields.length / 2);
        Arrays.stream(fields).forEach(field -> write(reply, field));
      }
      case List<?> list -> {
        reply.array(list.size());
        list.forEach(element -> write(reply, element));
      }
      default -> reply.bulk(value.toString());
    }
  }

  private static Object map(Object... namesAndValues) {
    return namesAndValues;
  }

  private static List<String> names(Row row) {
    return row.inSync().stream().map(Member::node).toList();
  }

  private static void show(Reply reply, ClusterView view) {
    OwnershipTable table = view.table();
    List<Object> rows = new ArrayList<>();
    for (int shard = 0; shard < table.rows().size(); shard++) {
      Row row = table.row(shard);
      rows.add(
          map(
              "epoch",
              row.epoch(),
              "primary",
              row.primary().node(),
              "in-sync",
              names(row),
              "planned",
              table.planned(shard)));
    }
    write(
        reply,
        map(
            "version",
            table.version(),
            "self",
            view.self().node(),
            "copies",
            table.shape().copies(),
            "unavailable",
            view.unavailable(),
            "degraded",
            view.degraded(),
            "moving",
            view.moving(),
            "nodes",
            table.nodes().values().stream().map(node -> describe(view, node)).toList(),
            "vnodes",
            rows,
            "waiting",
            view.waits(),
            "can-shard",
            1));
  }

  private static Object describe(ClusterView view, NodeEntry node) {
    NodeFacts facts = node.facts();
    List<Row> rows = view.table().rows();
    ClusterView.NodeMetrics metrics = view.metrics(node);
    return map(
        "name",
        facts.name(),
        "run",
        node.run(),
        "state",
        node.state().name().toLowerCase(Locale.ROOT),
        "health",
        view.health(node).name().toLowerCase(Locale.ROOT),
        "voter",
        facts.voter() ? 1 : 0,
        "zone",
        facts.zone(),
        "weight",
        facts.weight(),
        "plain",
        facts.plain(),
        "cluster",
        facts.cluster(),
        "bus",
        facts.bus(),
        "primary-of",
        rows.stream().filter(row -> row.primary().equals(node.member())).count(),
        "in-sets-of",
        view.inSyncShards(node),
        "planned",
        plannedReplicas(view.table().plan().value(), facts.name()),
        "keys",
        metrics.keys(),
        "held-keys",
        metrics.heldKeys(),
        "bytes",
        metrics.bytes(),
        "max-bytes",
        metrics.maxBytes(),
        "min-copies",
        FailoverRecords.minCopies(view.table(), node.member()),
        "disk",
        view.disk(node).name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  static long plannedReplicas(List<List<String>> plan, String node) {
    return plan.stream().filter(nodeNames -> nodeNames.contains(node)).count();
  }

  private static void lookUp(Call call, ClusterView view) {
    Arguments all = call.arguments();
    int slot = Slots.of(all.array(), all.offset(2), all.length(2));
    int shard = view.table().shape().slots().shard(slot);
    Row row = view.table().row(shard);
    write(
        call.reply(),
        map(
            "slot",
            slot,
            "vnode",
            shard,
            "epoch",
            row.epoch(),
            "primary",
            row.primary().node(),
            "in-sync",
            names(row),
            "planned",
            view.table().planned(shard)));
  }

  private static void plan(Call call, ClusterView view) {
    OwnershipTable table = view.table();
    List<List<String>> before = table.plan().value();
    Proposal proposal = proposal(call, view);
    List<List<String>> after = HashRing.plan(before, proposal.nodes(), proposal.factor());
    long moved = 0;
    for (int shard = 0; shard < after.size(); shard++) {
      List<String> nodeNames = names(table.row(shard));
      moved += after.get(shard).stream().filter(node -> !nodeNames.contains(node)).count();
    }
    Set<String> all = new TreeSet<>(table.nodes().keySet());
    after.forEach(all::addAll);
    List<Object> nodes = new ArrayList<>();
    for (String name : all) {
      long primaries = after.stream().filter(nodeNames -> nodeNames.indexOf(name) == 0).count();
      nodes.add(
          map(
              "name",
              name,
              "holds",
              plannedReplicas(before, name),
              "would-hold",
              plannedReplicas(after, name),
              "would-be-primary-of",
              primaries));
    }
    write(
        call.reply(),
        map(
            "copies",
            after.stream().mapToLong(List::size).sum(),
            "moved",
            moved,
            "nodes",
            nodes,
            "warning",
            warning(view, proposal)));
  }

  private static String warning(ClusterView view, Proposal proposal) {
    String tooFew = NodeCount.of(view.table(), proposal.nodes(), proposal.factor()).warning();
    boolean addsNode = proposal.nodes().size() > view.sharing().size();
    return tooFew.isEmpty() && addsNode && !view.table().shape().slots().isSharded()
        ? "a new node adds no capacity, because one node of an unsharded cluster stores all"
            + " keys; to spread them, see trimaran ring shard --plan"
        : tooFew;
  }

  /** The nodes that would store data after a change, and the replication factor. */
  private record Proposal(List<NodeFacts> nodes, int factor) {}

  private static Proposal proposal(Call call, ClusterView view) {
    int factor = view.table().shape().copies();
    List<NodeFacts> nodes = new ArrayList<>(view.sharing());
    boolean hasAdded = false;
    for (int i = 2; i < call.count(); i += 2) {
      String option = i + 1 < call.count() ? call.arguments().text(i).toLowerCase(Locale.ROOT) : "";
      String value = option.isEmpty() ? "" : call.arguments().text(i + 1);
      if (option.equals("remove")) {
        NodeFacts removed = requireNode(view, value).facts();
        nodes.remove(removed);
      } else if (option.equals("add") && !value.isEmpty()) {
        nodes.removeIf(node -> node.name().equals(value));
        nodes.add(proposedNode(value, "", 1));
      } else if (option.equals("zone") && hasAdded) {
        NodeFacts last = nodes.removeLast();
        nodes.add(proposedNode(last.name(), value, last.weight()));
      } else if (option.equals("weight") && hasAdded) {
        NodeFacts last = nodes.removeLast();
        nodes.add(proposedNode(last.name(), last.zone(), call.integer(i + 1)));
      } else if (option.equals("replication-factor")) {
        factor = factor(call.integer(i + 1));
      } else {
        throw CommandErrors.SYNTAX;
      }
      hasAdded = Set.of("add", "zone", "weight").contains(option);
    }
    return new Proposal(nodes, factor);
  }

  private static int factor(long value) {
    if (value < 1 || value > ClusterShape.MAX_COPIES) {
      throw new CommandException(
          "ERR the replication factor must be between 1 and " + ClusterShape.MAX_COPIES);
    }
    return (int) value;
  }

  private static void setFactor(Call call, ClusterView view) {
    int factor = factor(call.integer(2));
    if (factor != view.table().shape().copies()) {
      boolean isRaise = factor > view.table().shape().copies();
      view.edits()
          .awaitAfter(
              Message.Topic.SHARD_SIZES,
              node -> isRaise && view.metrics(node).measuresShards(),
              answers -> {
                TableCommand command =
                    new ReplicationFactor(view, factor, NodeQueries.shardSizes(answers)).command();
                return () -> view.edits().propose(command);
              },
              table -> table.shape().copies() == factor);
    }
    call.reply().ok();
  }

  private static void shard(Call call, ClusterView view) {
    boolean isPlan = call.count() == 3 && call.arguments().is(2, PLAN);
    boolean isForced = call.count() == 3 && call.arguments().is(2, FORCE);
    if (call.count() > 2 && !isPlan && !isForced) {
      throw CommandErrors.SYNTAX;
    }
    Predicate<OwnershipTable> isSharded = table -> table.shape().slots().isSharded();
    Predicate<NodeEntry> isAsked = node -> view.metrics(node).canShard();
    int lastRun = view.table().lastRun();
    if (isPlan) {
      if (isSharded.test(view.table())) {
        throw new CommandException("ERR the cluster is already sharded");
      }
      Reply reply = new Reply();
      reply.resp3(call.reply().resp3());
      view.edits()
          .replyAfter(
              Message.Topic.SHARDING,
              isAsked,
              answers -> {
                write(reply, describe(view, new Sharding(view, answers)));
                return reply;
              });
    } else if (!isSharded.test(view.table())) {
      view.edits()
          .awaitAfter(
              Message.Topic.SHARDING,
              isAsked,
              answers -> {
                if (isSharded.test(view.table())) {
                  return () -> {}; // Another operator was faster.
                }
                Message.Convert request = new Sharding(view, answers).request(lastRun, isForced);
                return () -> view.edits().propose(request);
              },
              isSharded);
    }
    call.reply().ok();
  }

  private static Object describe(ClusterView view, Sharding sharding) {
    List<Object> nodes = new ArrayList<>();
    for (NodeEntry node : view.table().nodes().values()) {
      ClusterView.NodeMetrics metrics = view.metrics(node);
      nodes.add(
          map(
              "name", node.name(),
              "cluster", node.facts().cluster(),
              "bytes", metrics.bytes(),
              "would-store-bytes", sharding.bytesOf(node.name()),
              "max-bytes", metrics.maxBytes()));
    }
    List<Object> rejected = new ArrayList<>();
    sharding
        .uses()
        .forEach((use, count) ->
            rejected.add(
                map(
                    "kind", use.kind().name().toLowerCase(Locale.ROOT),
                    "command", use.command(),
                    "library", use.library(),
                    "count", count,
                    "remedy", Sharding.remedy(use))));
    return map(
        "nodes", nodes,
        "data-bytes", sharding.dataBytes(),
        "capacity-before-bytes", sharding.capacityBefore(),
        "capacity-after-bytes", sharding.capacityAfter(),
        "capacity-with-spare-bytes", sharding.capacityWithSpare(),
        "observed-seconds", sharding.observedMs() / 1000,
        "rejected", rejected,
        "obstacles", sharding.obstacles());
  }

  private static NodeFacts proposedNode(String name, String zone, long weight) {
    if (weight < 1 || weight > NodeFacts.MAX_WEIGHT) {
      throw new CommandException("ERR the weight must be between 1 and " + NodeFacts.MAX_WEIGHT);
    }
    return new NodeFacts(name, "", "", "", zone, (int) weight, false, NodeFacts.RELEASE);
  }

  private static NodeEntry requireNode(ClusterView view, String name) {
    NodeEntry node = view.table().nodes().get(name);
    if (node == null) {
      throw new CommandException(
          "ERR the ring has no node '"
              + name
              + "'; its nodes are "
              + String.join(", ", view.table().nodes().keySet()));
    }
    return node;
  }

  private static void add(Call call, ClusterView view) {
    NodeEntry node = requireNode(view, call.arguments().text(2));
    if (node.state() == NodeEntry.State.LOST) {
      throw new CommandException(
          "ERR " + node.name() + " was declared lost; it rejoins when its process is restarted");
    }
    setState(call, view, node, node.hasShare() ? node.state() : NodeEntry.State.ACTIVE);
  }

  private static void remove(Call call, ClusterView view) {
    NodeEntry node = requireNode(view, call.arguments().text(2));
    boolean isLost = call.count() == 4 && call.arguments().is(3, LOST);
    if (call.count() > 3 && !isLost) {
      throw CommandErrors.SYNTAX;
    }
    if (view.sharing().equals(List.of(node.facts()))) {
      throw new CommandException(
          "ERR " + node.name() + " is the last node that stores data; add another node first");
    }
    if (isLost && view.health(node) == Gossip.Health.ALIVE) {
      throw new CommandException(
          "ERR "
              + node.name()
              + " is alive; remove it without LOST to move its data to the other nodes");
    }
    NodeCount remaining = NodeCount.without(view.table(), Set.of(node.name()));
    if (node.hasShare() && view.health(node) == Gossip.Health.ALIVE && remaining.isBelowMinimum()) {
      throw new CommandException("ERR " + remaining.rejection(node.name()));
    }
    setState(
        call,
        view,
        node,
        isLost || node.state() == NodeEntry.State.LOST
            ? NodeEntry.State.LOST
            : NodeEntry.State.LEAVING);
  }

  private static void setState(Call call, ClusterView view, NodeEntry node, NodeEntry.State state) {
    view.edits()
        .await(
            new TableCommand.SetState(node.member(), state),
            table ->
                !table.nodes().containsKey(node.name())
                    || requireNonNull(table.nodes().get(node.name())).state() == state);
    call.reply().ok();
  }
}
