package dev.trimaran.server.node;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.NodeId;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingRules;
import dev.trimaran.cache.node.cluster.TableGroup;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.MemberSpec;
import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs the members of a stored cluster on other ports. A member's id is derived from its peer
 * address, so this cannot be configured, and a test must not use the default ports.
 */
public final class MovedMembers {

  private MovedMembers() {}

  /**
   * @param config names the members with their original addresses
   * @param addresses where each member listens now, by name
   */
  public static RaftHost open(ServerConfig config, Map<String, HostPort> addresses)
      throws IOException {
    Topology original = Topology.of(config);
    Map<NodeId, MemberSpec> moved = new LinkedHashMap<>();
    original
        .specs()
        .forEach((id, spec) ->
            moved.put(
                id,
                new MemberSpec(spec.name(), List.of(requireNonNull(addresses.get(spec.name()))))));
    var topology = new Topology(original.clusterId(), original.self(), moved);
    return RaftHost.open(topology, config, Instruments.NONE);
  }

  /** Starts the Raft group of the cache's ownership table alone; the host closes it. */
  public static void followTable(RaftHost host, Consumer<OwnershipTable> tables)
      throws IOException {
    new RaftTable(host, RingRules.DEFAULT)
        .listen(
            new TableGroup.Listener() {
              @Override
              public void changed(OwnershipTable table) {
                tables.accept(table);
              }

              @Override
              public void leads(boolean is) {}
            });
  }
}
