package dev.trimaran.chaos.process.cluster;

import static java.util.stream.Collectors.joining;

import dev.trimaran.io.loopback.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The names, ports, data directories and command lines of a cluster's nodes. Nodes are numbered
 * from 1, and the founders come first. A node's ports are picked on first use and never change.
 */
public final class ClusterLayout {

  private static final String LOOPBACK = "127.0.0.1";

  /** The standard distance of each {@link Port} from the client port. */
  private static final List<Integer> PORT_OFFSETS = List.of(0, 1, -266, 4000, 4622, 4623, 4691);

  private final ServerGroup group;
  private final List<Integer> founders;
  private final Set<Role> roles;
  private final Map<Integer, List<Integer>> ports = new ConcurrentHashMap<>();

  /**
   * Creates the layout of a cluster whose processes and files belong to {@code group}.
   *
   * @param founders the number of initial members
   * @param roles the systems that every member runs
   */
  public ClusterLayout(ServerGroup group, int founders, Set<Role> roles) {
    this.group = group;
    this.founders = IntStream.rangeClosed(1, founders).boxed().toList();
    this.roles = Set.copyOf(roles);
  }

  /** Gives the founders ports with the same distances as in {@code trimaran up}. */
  void usePortBase() {
    int base = FreePorts.pickBase();
    for (int node : founders) {
      ports.put(
          node, PORT_OFFSETS.stream().map(offset -> base + 10 * (node - 1) + offset).toList());
    }
  }

  /** Returns the numbers of the initial members. */
  public List<Integer> founders() {
    return founders;
  }

  /** Returns the numbers of the nodes that {@linkplain ServerProcess#shouldRun should run}. */
  public List<Integer> running() {
    return ports.keySet().stream().filter(node -> server(node).shouldRun()).sorted().toList();
  }

  public ServerProcess server(int node) {
    return group.server(name(node));
  }

  /** Returns a process that is not a node, but is killed together with the nodes. */
  public ServerProcess application(String name) {
    return group.server(name);
  }

  public Path dataDirectory(int node) {
    return group.directory().resolve(name(node));
  }

  public int port(int node, Port port) {
    return ports
        .computeIfAbsent(node, _ -> FreePorts.pick(Port.values().length))
        .get(port.ordinal());
  }

  /** Returns the {@code host:port} on which a node listens. */
  public String address(int node, Port port) {
    return LOOPBACK + ":" + port(node, port);
  }

  public Member member(int node) {
    return new Member(
        name(node), port(node, Port.CLIENT), port(node, Port.PEER), port(node, Port.EVENTS));
  }

  /** Returns the command with which one of the initial members starts and restarts. */
  public Program founder(int node, Program program) {
    if (program.flags() == Program.Flags.ETCD) {
      return etcdMember(node, program, "http");
    }
    List<String> flags = memberFlags(node);
    add(flags, "--initial-cluster", list(founders, each -> name(each) + "=" + peerAddress(each)));
    return program.with(flags);
  }

  /**
   * Returns the command of a member that accepts etcd's flags. A node that is not a founder gets
   * the flags that {@code etcdctl member add} prints, assuming that no member has been removed.
   *
   * @param scheme {@code http} or {@code https}
   */
  public Program etcdMember(int node, Program program, String scheme) {
    String prefix = scheme + "://";
    List<Integer> members =
        IntStream.rangeClosed(1, Math.max(node, founders.size())).boxed().toList();
    List<String> flags = identityFlags(node);
    add(flags, "--listen-client-urls", prefix + address(node, Port.CLIENT));
    add(flags, "--advertise-client-urls", prefix + address(node, Port.CLIENT));
    add(flags, "--listen-peer-urls", prefix + address(node, Port.PEER));
    add(flags, "--initial-advertise-peer-urls", prefix + peerAddress(node));
    add(flags, "--initial-cluster", list(members, at -> name(at) + "=" + prefix + peerAddress(at)));
    add(flags, "--initial-cluster-token", "test");
    add(flags, "--initial-cluster-state", founders.contains(node) ? "new" : "existing");
    return program.with(flags);
  }

  /** Returns the command of a member that joins a running cluster through {@code members}. */
  public Program joiner(int node, Program program, List<Integer> members) {
    List<String> flags = memberFlags(node);
    add(flags, "--join", list(members, this::peerAddress));
    return program.with(flags);
  }

  /** Returns the command of a node that stores cache data but is not a member. */
  public Program cacheNode(int node, Program program, List<Integer> seeds) {
    List<String> flags = new ArrayList<>();
    addCacheCluster(flags, node);
    add(flags, "--cache-seeds", list(seeds, seed -> address(seed, Port.CACHE_BUS)));
    return standaloneCache(node, program).with(flags);
  }

  /** Returns the command of a cache server that belongs to no cluster. */
  public Program standaloneCache(int node, Program program) {
    List<String> flags = identityFlags(node);
    add(flags, "--roles", Role.CACHE.title());
    add(flags, "--cache-listen", address(node, Port.CACHE));
    return program.with(flags);
  }

  /** Returns the address at which the other members reach a node. */
  String peerAddress(int node) {
    return address(node, Port.PEER);
  }

  private List<String> identityFlags(int node) {
    return new ArrayList<>(
        List.of("--name", name(node), "--data-dir", dataDirectory(node).toString()));
  }

  private List<String> memberFlags(int node) {
    List<String> flags = identityFlags(node);
    add(flags, "--roles", roles.stream().sorted().map(Role::title).collect(joining(",")));
    add(flags, "--listen-peer", address(node, Port.PEER));
    if (roles.contains(Role.KV)) {
      add(flags, "--listen-client", address(node, Port.CLIENT));
    }
    if (roles.contains(Role.EVENTS)) {
      add(flags, "--events-listen", address(node, Port.EVENTS));
    }
    if (roles.contains(Role.CACHE)) {
      add(flags, "--cache-listen", address(node, Port.CACHE));
      addCacheCluster(flags, node);
    }
    return flags;
  }

  private void addCacheCluster(List<String> flags, int node) {
    add(flags, "--cache-cluster-listen", address(node, Port.CACHE_CLUSTER));
    add(flags, "--cache-bus-listen", address(node, Port.CACHE_BUS));
  }

  private static String name(int node) {
    return "n" + node;
  }

  private static void add(List<String> flags, String flag, String value) {
    flags.addAll(List.of(flag, value));
  }

  private static String list(List<Integer> nodes, Function<Integer, String> text) {
    return nodes.stream().map(text).collect(joining(","));
  }
}
