package dev.trimaran.chaos.process.cluster;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Builds the command lines of a cluster's nodes. A node uses the same line for every restart. */
final class CommandLines {

  private final ClusterSpec spec;
  private final ServerGroup group;

  CommandLines(ClusterSpec spec, ServerGroup group) {
    this.spec = spec;
    this.group = group;
  }

  /** Returns the command line of one of the initial members. */
  List<String> founder(Ports self, List<Ports> founders) {
    List<String> line = common(self);
    if (spec.program().flags() == Program.Flags.ETCD) {
      Member member = self.member();
      add(line, "--listen-client-urls", member.clientUrl());
      add(line, "--advertise-client-urls", member.clientUrl());
      add(line, "--listen-peer-urls", member.peerUrl());
      add(line, "--initial-advertise-peer-urls", member.peerUrl());
      add(line, "--initial-cluster", named(founders, each -> each.member().peerUrl()));
      add(line, "--initial-cluster-token", "chaos");
      add(line, "--initial-cluster-state", "new");
    } else {
      addRoles(line, self);
      add(line, "--initial-cluster", named(founders, this::peerAddress));
    }
    return line;
  }

  /** Returns the command line of a member that joins a running cluster. */
  List<String> joiner(Ports self, List<Ports> members) {
    List<String> line = common(self);
    addRoles(line, self);
    add(line, "--advertise-peer", peerAddress(self));
    add(line, "--join", list(members, this::peerAddress));
    return line;
  }

  /** Returns the command line of a node that stores cache data but is not a member. */
  List<String> cacheNode(Ports self, List<Ports> seeds) {
    List<String> line = common(self);
    add(line, "--roles", Role.CACHE.title());
    addCache(line, self);
    add(line, "--cache-seeds", list(seeds, seed -> advertised(seed.bus())));
    return line;
  }

  /** Returns the address at which the other members reach a node. */
  String peerAddress(Ports node) {
    return advertised(node.member().peerPort());
  }

  private String advertised(int port) {
    return (spec.isPartitionable() ? SimulatedNetwork.HOST : "127.0.0.1") + ":" + port;
  }

  private List<String> common(Ports self) {
    Path data = group.data(self.member());
    List<String> line = new ArrayList<>(spec.program().command());
    add(line, "--name", self.member().name());
    add(line, "--data-dir", data.toString());
    return line;
  }

  private void addRoles(List<String> line, Ports self) {
    add(line, "--roles", spec.roles().stream().sorted().map(Role::title).collect(joining(",")));
    add(line, "--listen-peer", self.member().peer());
    if (spec.runs(Role.KV)) {
      add(line, "--listen-client", self.member().endpoint());
    }
    if (spec.runs(Role.EVENTS)) {
      add(line, "--events-listen", self.member().events());
    }
    if (spec.runs(Role.CACHE)) {
      addCache(line, self);
    }
  }

  private void addCache(List<String> line, Ports self) {
    add(line, "--cache-vnodes", Integer.toString(spec.vnodes()));
    add(line, "--cache-listen", "127.0.0.1:" + self.cache());
    add(line, "--cache-cluster-listen", "127.0.0.1:" + self.cacheCluster());
    add(line, "--cache-bus-listen", "127.0.0.1:" + self.bus());
    add(line, "--cache-bus-advertise", advertised(self.bus()));
  }

  private static void add(List<String> line, String flag, String value) {
    line.addAll(List.of(flag, value));
  }

  private static String named(List<Ports> nodes, Function<Ports, String> address) {
    return list(nodes, node -> node.member().name() + "=" + address.apply(node));
  }

  private static String list(List<Ports> nodes, Function<Ports, String> text) {
    return nodes.stream().map(text).collect(joining(","));
  }
}
