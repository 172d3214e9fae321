package dev.trimaran.server.host;

import static java.util.Objects.requireNonNull;

import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Runs the members of a stored cluster on other ports, because a test must not use the default
 * ports. Flags cannot do this, because a member's ID is derived from its peer address.
 */
public final class MovedMembers {

  private MovedMembers() {}

  /**
   * @param config names the members with their original addresses
   * @param addresses where each member listens now, by name
   */
  public static RaftHost open(ServerConfig config, Map<String, HostPort> addresses)
      throws IOException {
    NodeIdentity original = NodeIdentity.fromFlags(config);
    List<ClusterMember> moved =
        original.list().members().stream()
            .map(member ->
                member.withAddresses(
                    List.of(requireNonNull(addresses.get(member.name())).toString())))
            .toList();
    // Omit the other members from the flags, so that their original addresses are never contacted.
    var alone =
        new ServerConfig.Cluster(
            List.of(config.selfSpec()),
            config.cluster().token(),
            false,
            config.cluster().start(),
            List.of());
    return RaftHost.open(
        original.withList(MemberList.founding(moved)),
        new ServerConfig(
            config.roles(),
            config.member(),
            alone,
            config.client(),
            config.raft(),
            config.store(),
            config.cache(),
            config.events(),
            config.log(),
            config.inspection(),
            config.security()),
        ServerTls.load(config),
        Instruments.NONE);
  }
}
